using System.Security.Cryptography;
using ClusterPanel.Core.Access;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Notifications;
using ClusterPanel.EndToEnd.Tests.Fixtures;
using Microsoft.Playwright;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>Needs no lab hosts.</summary>
public sealed class NotificationsTests
{
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(4);

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Page_ChannelsAreAddedAndTested_ShowsResultsAndNoSecret()
    {
        Assert.SkipWhen(Browser.Missing is not null, Browser.Missing ?? "");
        await using var smtp = await SmtpServer.StartAsync(MailSecurity.StartTls, Stop);
        await using var receiver = await WebhookReceiver.StartAsync(Stop);
        var data = Directory.CreateTempSubdirectory("clusterpanel-e2e-");
        await using var panel = new PanelProcess(data.FullName, null);
        await panel.StartAsync(LabUpstream.Setting);
        await using var browser = await Browser.OpenAsync(panel.Address);
        await browser.MakeAdministratorAsync(panel.SetupCode!);
        var (page, dialog) = (browser.Page, browser.Page.GetByRole(AriaRole.Dialog));
        await browser.Link("Notifications").ClickAsync();

        await browser.Button("Add the first channel").ClickAsync();
        await FillAsync(("Name", "mail"), ("SMTP server", smtp.Settings.Host), ("Port", $"{smtp.Settings.Port}"), ("User", "panel"));
        await FillAsync(("Password", SmtpServer.Password), ("Sender", "panel"), ("Recipients", "ops@example.org; db@example.org"));
        await browser.Button("Save channel").ClickAsync();
        await Assertions.Expect(dialog).ToContainTextAsync("Enter one address");
        await browser.ShootAsync("notifications-dialog");
        Assert.Empty(await browser.FaultsForReadersAsync());
        await FillAsync(("Sender", "panel@example.org"));
        await browser.Button("Save channel").ClickAsync();
        await TestAsync("mail", "For a private CA");
        await browser.Button("Edit").ClickAsync();
        await browser.Button("Links and certificates").ClickAsync();
        await FillAsync(("CA certificates", smtp.Certificate), ("Password", SmtpServer.Password));
        await browser.Button("Save channel").ClickAsync();
        await TestAsync("mail", "has accepted the test");

        await browser.Button("Add channel").ClickAsync();
        await dialog.GetByLabel("Kind").SelectOptionAsync("Webhook");
        await FillAsync(("Name", "pager"), ("Webhook URL", receiver.Url));
        await dialog.GetByLabel("Deployment succeeded").UncheckAsync();
        await browser.Button("Save channel").ClickAsync();
        await Assertions.Expect(dialog).ToContainTextAsync("whsec_");
        await browser.Button("I have copied it").ClickAsync();
        receiver.Answer = WebhookReceiver.Says(404, $"<b>Cannot POST</b> {receiver.Url}");
        await TestAsync("pager", "HTTP 404 <b>Cannot POST</b>");
        await browser.Button("Test notification").First.ClickAsync();
        await browser.ShootInBothThemesAsync("notifications", async () => Assert.Empty(await browser.FaultsForReadersAsync()));

        Assert.Contains(
            $"{panel.Address}/notifications",
            await File.ReadAllTextAsync(Assert.Single(smtp.Mails), Stop),
            StringComparison.Ordinal
        );
        Assert.DoesNotMatch($"{SmtpServer.Password}|{WebhookReceiver.Token}", panel.Output + string.Concat(browser.Frames));
        browser.AssertClean();
        await panel.KillAsync();
        data.Delete(recursive: true);

        async Task FillAsync(params (string Label, string Text)[] fields)
        {
            foreach (var (label, text) in fields)
            {
                await dialog.GetByLabel(label).FillAsync(text);
            }
        }

        async Task TestAsync(string channel, string expected)
        {
            var card = page.GetByLabel($"Channel {channel}");
            await card.GetByText("Send a test", new() { Exact = true }).ClickAsync();
            await Assertions.Expect(card).ToContainTextAsync(expected);
        }
    }

    [Fact]
    [Slow]
    public async Task Alarm_TwoPanelsAreKilledWhileTheySend_IsNeitherLostNorDoubled()
    {
        Assert.SkipWhen(Browser.Missing is not null, Browser.Missing ?? "");
        Assert.SkipWhen(PostgresServer.Programs is null, "needs PostgreSQL: apt-get install postgresql");
        await using var postgres = await PostgresServer.StartAsync(PostgresServer.Programs!);
        await using var good = await WebhookReceiver.StartAsync(Stop);
        await using var slow = await WebhookReceiver.StartAsync(Stop);
        await using var busy = await WebhookReceiver.StartAsync(Stop);
        (slow.Answer, busy.Answer) = (WebhookReceiver.Hangs, WebhookReceiver.Says(429, busy.Url, "10"));
        var data = Directory.CreateTempSubdirectory("clusterpanel-e2e-").FullName;
        await File.WriteAllTextAsync(Path.Combine(data, "master.key"), Convert.ToBase64String(RandomNumberGenerator.GetBytes(32)), Stop);
        File.SetUnixFileMode(Path.Combine(data, "master.key"), UnixFileMode.UserRead);
        var cluster = await AddUnreadableClusterAsync(data, postgres.ConnectionString);
        await using var panel = new PanelProcess(data, postgres.ConnectionString);
        await using var other = new PanelProcess(data, postgres.ConnectionString) { HasUsers = true };
        await panel.StartAsync(LabUpstream.Setting);
        using var api = new HttpClient { BaseAddress = new Uri(panel.Address + "/") };
        var password = Canaries.NewPassword();
        Assert.NotNull(await panel.SetUpAsync(api, password));
        await other.StartAsync(LabUpstream.Setting);
        await using var browser = await Browser.OpenAsync(panel.Address);
        await browser.SignInAsync(password);
        await browser.Page.GotoAsync($"/clusters/{cluster}");
        await browser.Button("Mute").ClickAsync();
        await browser.Page.GetByText("No notifications for 1 hour").ClickAsync();
        await Assertions.Expect(browser.Button("Unmute")).ToBeVisibleAsync();
        foreach (var (name, url) in new[] { ("good", good.Url), ("slow", slow.Url), ("busy", busy.Url) })
        {
            var channel = new
            {
                name,
                url,
                kind = "Webhook",
            };
            (await api.PostAsJsonAsync("api/v1/notifications/channels", channel, Stop)).EnsureSuccessStatusCode();
        }

        await browser.ShootAsync("notifications-muted");
        await browser.Button("Unmute").ClickAsync();
        await Task.WhenAll(UntilAsync(good, 1), UntilAsync(slow, 1));
        await browser.Link("Notifications").ClickAsync();
        await Assertions.Expect(browser.Page.GetByLabel("Channel good")).ToContainTextAsync("Delivered");
        await Assertions.Expect(browser.Page.GetByLabel("Channel busy")).ToContainTextAsync("Retrying");
        await browser.ShootAsync("notifications-retrying", whole: true);
        await UntilAsync(slow, slow.Posts.Count + 1);
        await Task.WhenAll(panel.KillAsync(), other.KillAsync());
        var again = Task.WhenAll(UntilAsync(slow, slow.Posts.Count + 1), UntilAsync(busy, busy.Posts.Count + 1));
        slow.Answer = busy.Answer = WebhookReceiver.Says(200);
        await panel.StartAsync(LabUpstream.Setting);
        await again;

        Assert.Equal("Unknown", Assert.Single(good.Posts).Text("data.health"));
        Assert.Single(slow.Posts.DistinctBy(p => p.Body));
        Assert.Single(busy.Posts.DistinctBy(p => p.Body));
        Assert.DoesNotContain(WebhookReceiver.Token, panel.Output + other.Output, StringComparison.Ordinal);
        await panel.KillAsync();
        Directory.Delete(data, recursive: true);
    }

    // Nobody has approved the key of its host, so no panel connects to it.
    private static async Task<Guid> AddUnreadableClusterAsync(string data, string database)
    {
        await using var backend = await PanelBackend.OpenAsync(data, database);
        var entry = Actor.Panel.Did("test.seed", "the test");
        var secrets = new CredentialSecrets { Password = Canaries.NewPassword() };
        var credential = await backend.Credentials.AddAsync("root", "root", CredentialKind.Password, secrets, null, Stop);
        var host = new Host
        {
            Name = "h1",
            Address = "127.0.0.1",
            CredentialId = credential.Id,
        };
        await backend.Inventory.AddAsync([host], entry, Stop);
        var spec = new ClusterSpec
        {
            Name = "blue",
            PackageId = Guid.Empty,
            Version = new KubernetesVersion(1, 34, 1),
            CniManifest = "conf/net/cni.yaml",
            Members = [new ClusterMember(host.Id, host.Name, host.Name, host.Address, NodeRole.ControlPlane, null)],
        };
        var cluster = new Cluster
        {
            Name = spec.Name,
            Spec = spec,
            CreatedAt = DateTimeOffset.UtcNow,
        };
        var creation = Deployment.Queued(cluster, DeploymentKind.CreateCluster, "admin", cluster.CreatedAt);
        await backend.Journal.CreateClusterAsync(cluster, creation, new Plan("Create blue", [], spec), null, entry, Stop);
        await backend.Leases.SucceedAsync((await backend.Leases.ClaimAsync("test", Stop))!, spec, null, Stop);
        return cluster.Id;
    }

    private static Task UntilAsync(WebhookReceiver receiver, int posts) =>
        Poll.UntilAsync(() => Task.FromResult(receiver.Posts.Count >= posts), $"request {posts}", Limit);
}

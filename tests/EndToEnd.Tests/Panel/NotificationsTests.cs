using System.Net.Http.Json;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Notifications;
using ClusterPanel.EndToEnd.Tests.Fixtures;
using Microsoft.Playwright;

namespace ClusterPanel.EndToEnd.Tests;

public sealed class NotificationsTests
{
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(8);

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
    public async Task Incident_TwoPanelsAndTroubledReceivers_EachGetsEverythingInOrder()
    {
        Assert.SkipWhen(Scenario.NotFull is not null, Scenario.NotFull ?? "");
        Assert.SkipWhen(PostgresServer.Programs is null, "needs PostgreSQL: apt-get install postgresql");
        await using var postgres = await PostgresServer.StartAsync(PostgresServer.Programs!);
        await using var scenario = await Scenario.BeginAsync(1, postgres.ConnectionString);
        await using var good = await WebhookReceiver.StartAsync(Stop);
        await using var slow = await WebhookReceiver.StartAsync(Stop);
        await using var busy = await WebhookReceiver.StartAsync(Stop);
        (slow.Answer, busy.Answer) = (WebhookReceiver.Hangs, WebhookReceiver.Says(429, busy.Url, "10"));
        scenario.Canaries.Add("a webhook's URL", WebhookReceiver.Token);
        using var api = await scenario.ApiAsync();
        foreach (var (name, url) in new[] { ("good", good.Url), ("slow", slow.Url), ("busy", busy.Url) })
        {
            (
                await api.PostAsJsonAsync(
                    "api/v1/notifications/channels",
                    new
                    {
                        name,
                        url,
                        kind = "Webhook",
                    },
                    Stop
                )
            ).EnsureSuccessStatusCode();
        }

        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var creation = await scenario.StartAsync(await scenario.RequestAsync(hosts, 1, Scenario.Simulator!));
        await scenario.EndsAsync(creation, DeploymentStatus.Succeeded, Limit);
        await UntilAsync(slow, EventTypes.DeploymentSucceeded);
        await scenario.Panel.KillAsync();
        slow.Answer = WebhookReceiver.Says(200);
        await using var other = new PanelProcess(scenario.DataDirectory, postgres.ConnectionString) { HasUsers = true };
        await Task.WhenAll(scenario.Panel.StartAsync(LabUpstream.Setting), other.StartAsync(LabUpstream.Setting));

        await scenario.Lab.DoAsync("cut", "h1");
        await UntilAsync(good, EventTypes.HealthChanged);
        await using var browser = await scenario.BrowseAsync();
        await browser.SignInAsync(scenario.AdministratorPassword);
        await browser.Link("Notifications").ClickAsync();
        await Assertions.Expect(browser.Page.GetByLabel("Channel busy")).ToContainTextAsync("Retrying");
        await browser.ShootAsync("notifications-retrying", whole: true);
        await browser.Page.GotoAsync($"/clusters/{creation.ClusterId}");
        await browser.Button("Mute").ClickAsync();
        await browser.Page.GetByText("No notifications for 1 hour").ClickAsync();
        await Assertions.Expect(browser.Button("Unmute")).ToBeVisibleAsync();
        await browser.ShootAsync("notifications-muted");
        busy.Answer = WebhookReceiver.Says(200);
        await scenario.Lab.DoAsync("reconnect", "h1");
        await Poll.UntilAsync(IsHealthyAsync, "a healthy cluster", Limit);
        await browser.Button("Unmute").ClickAsync();

        foreach (var receiver in new[] { good, slow, busy })
        {
            await UntilAsync(receiver, EventTypes.HealthRecovered);
            var types = receiver.Posts.DistinctBy(p => p.Text("id")).Select(p => p.Type);
            Assert.Equal([EventTypes.DeploymentSucceeded, EventTypes.HealthChanged, EventTypes.HealthRecovered], types);
            // Only what was on its way during the kill may be repeated.
            Assert.Equal(2, receiver.Posts.Count(p => p.Type != EventTypes.DeploymentSucceeded));
        }

        Assert.True(slow.Posts.Count > 3, "The attempt of the killed panel was not repeated.");

        async Task<bool> IsHealthyAsync() =>
            (await api.GetFromJsonAsync<System.Text.Json.JsonElement>($"api/v1/clusters/{creation.ClusterId}", Stop))
                .GetProperty("health")
                .GetProperty("level")
                .ValueEquals("Healthy");
    }

    private static Task UntilAsync(WebhookReceiver receiver, string type) =>
        Poll.UntilAsync(() => Task.FromResult(receiver.Posts.Any(p => p.Type == type)), type, Limit);
}

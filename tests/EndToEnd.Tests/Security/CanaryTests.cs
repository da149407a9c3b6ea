using System.Net;
using System.Text;
using System.Text.Json;
using ClusterPanel.Core.Engine;
using ClusterPanel.EndToEnd.Tests.Fixtures;
using Microsoft.Data.Sqlite;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>Creates a cluster with secrets of every kind, and searches for them everywhere.</summary>
public sealed class CanaryTests
{
    private static readonly CancellationToken None = CancellationToken.None;

    [Fact]
    public async Task Secrets_OfEveryKind_AreOnlyWhereTheyBelong()
    {
        Assert.SkipWhen(Browser.Missing is not null, Browser.Missing ?? "");
        await using var scenario = await Scenario.BeginAsync(3, ownKeys: true);
        var (key, passphrase) = await KeyOnAsync(scenario, "h3");
        var canaries = scenario.Canaries;
        canaries.Add("the key's passphrase", passphrase);
        canaries.Add("the private key", key);
        await using var processes = new ProcessWatch(TimeSpan.FromMilliseconds(50));
        using var api = await scenario.ApiAsync();
        await using var browser = await scenario.BrowseAsync();
        await browser.SignInAsync(scenario.AdministratorPassword);
        await using var receiver = await WebhookReceiver.StartAsync(None);
        var channel = new
        {
            name = "canary",
            kind = "Webhook",
            url = receiver.Url,
            secret = Canaries.NewPassword(),
        };
        canaries.Add("a webhook's URL and secret", $"{WebhookReceiver.Token}\n{channel.secret}");
        receiver.Answer = WebhookReceiver.Says(404, receiver.Url);
        await SendAsync(api, "notifications/channels", channel);
        await SetUpBackupsAsync(api, scenario, key, passphrase);
        var deployment = await CreateAsync(api, scenario, key, passphrase);
        await browser.Page.GotoAsync($"/deployments/{deployment}");
        await scenario.EndsAsync(
            (await scenario.Backend.Journal.FindAsync(deployment, None))!,
            DeploymentStatus.Succeeded,
            TimeSpan.FromMinutes(12)
        );
        var followed = await Shell.RunAsync(
            "env",
            [
                $"CLUSTERPANEL_TOKEN={api.DefaultRequestHeaders.Authorization!.Parameter}",
                "dotnet",
                FollowDeployment,
                scenario.Panel.Address,
                $"{deployment}",
            ],
            TimeSpan.FromMinutes(1)
        );
        await canaries.AddThoseOfTheClusterAsync(scenario.Lab);

        var search = new CanarySearch(canaries);
        var seen = await processes.EndAsync();
        Assert.Contains(seen, p => p.Contains("kubeadm\0init\0", StringComparison.Ordinal));
        Assert.Contains(seen, p => p.Contains("kubeadm\0join\0", StringComparison.Ordinal));
        search.Processes(seen);
        await Poll.UntilAsync(() => Task.FromResult(!receiver.Posts.IsEmpty), "a notification", TimeSpan.FromMinutes(1));
        search.Text("the notifications", string.Concat(receiver.Posts.Select(p => p.Body)));
        search.Text("the hub's frames", followed);
        var answers = await search.ApiAsync(api, "h1");
        Assert.True(answers.Count > 15, $"only {answers.Count} addresses were asked");
        // A credential with a password has no public key, and the simulator was not built.
        Assert.All(answers, a =>
            Assert.True(
                a.Status == HttpStatusCode.OK
                    || (a.Status == HttpStatusCode.NotFound && a.Path.EndsWith("/manifest.json", StringComparison.Ordinal))
                    || (a.Status == HttpStatusCode.Conflict && a.Path.EndsWith("/public-key", StringComparison.Ordinal)),
                $"{a.Path}: {a.Status}"
            )
        );
        await PagesAsync(browser, scenario, search, deployment);
        var bundle = Path.Combine(scenario.DataDirectory, "report.tar.gz");
        await new Doctor(scenario, api, Guid.Empty).RunAsync("doctor", "--bundle", bundle);
        var report = await Shell.RunAsync("tar", ["-xOzf", bundle], TimeSpan.FromMinutes(1));
        Assert.Contains("kubeadm init", report, StringComparison.Ordinal);
        search.Text("the bundle of doctor", report);

        Assert.Contains(
            "Create cluster canary",
            followed + await scenario.Backend.Journal.FindAsync(deployment, None),
            StringComparison.OrdinalIgnoreCase
        );
        Assert.True(browser.Frames.Count > 50, $"only {browser.Frames.Count} frames were seen");
        // At its end, the scenario searches the rest: the panel's log, database and files, the pages' frames, and the hosts.
        Assert.Empty(search.Found);
    }

    [Fact]
    public async Task Search_PlantedSecrets_FindsAll()
    {
        await using var scenario = await Scenario.BeginAsync(1);
        var canaries = new Canaries();
        var secret = Canaries.NewPassword();
        canaries.Add("planted", secret);
        var search = new CanarySearch(canaries);
        await using var processes = new ProcessWatch(TimeSpan.FromMilliseconds(50));
        await PlantAsync(scenario, secret[..12], secret[12..]);

        await search.DatabaseAsync(scenario.DataDirectory, null);
        await File.WriteAllTextAsync(Path.Combine(scenario.DataDirectory, "left"), "ab" + secret, None);
        search.Folder(scenario.DataDirectory);
        File.Delete(Path.Combine(scenario.DataDirectory, "left"));
        foreach (var before in (string[])["", "x", "xy"])
        {
            search.Text($"base 64 after {before}", Convert.ToBase64String(Encoding.UTF8.GetBytes($"{before}{secret}:more")));
        }

        search.Text("JSON", JsonSerializer.Serialize(new { secret }));
        await scenario.Lab.RunAsync(
            "h1",
            $"echo {Convert.ToBase64String(Encoding.UTF8.GetBytes(secret))} | base64 -d | tee /var/tmp/left | logger"
        );
        await search.HostsAsync(scenario.Lab, "h1");
        await scenario.Lab.RunAsync("h1", $"sh -c 'sleep 5; :' '{secret}'");
        search.Processes(await processes.EndAsync());

        Assert.Contains("planted in table planted, column 0", search.Found);
        Assert.Contains(search.Found, f => f.EndsWith("/left", StringComparison.Ordinal));
        Assert.Equal(3, search.Found.Count(f => f.StartsWith("planted in base 64", StringComparison.Ordinal)));
        Assert.Contains("planted in JSON", search.Found);
        Assert.Contains("a canary on h1 in /var/tmp/left", search.Found);
        Assert.Contains("a canary on h1 in its journal", search.Found);
        Assert.Contains(search.Found, f => f.StartsWith("planted in the process sh -c sleep", StringComparison.Ordinal));
    }

    // In two rows, like a secret that was split by the end of a read.
    private static async Task PlantAsync(Scenario scenario, string first, string second)
    {
        await using var connection = new SqliteConnection(
            $"Data Source={Path.Combine(scenario.DataDirectory, "clusterpanel.db")};Default Timeout=10"
        );
        await connection.OpenAsync(None);
        await using var command = connection.CreateCommand();
        command.CommandText = "create table planted (part text); insert into planted values ($first), ($second)";
        command.Parameters.AddWithValue("$first", first);
        command.Parameters.AddWithValue("$second", second);
        await command.ExecuteNonQueryAsync(None);
    }

    private static string FollowDeployment =>
        Path.Combine(Repository.Root, "artifacts", "bin", "FollowDeployment", "debug", "ClusterPanel.FollowDeployment.dll");

    private static async Task<(string Key, string Passphrase)> KeyOnAsync(Scenario scenario, string host)
    {
        var (file, passphrase) = (Path.Combine(scenario.DataDirectory, "key"), Canaries.NewPassword());
        await Shell.RunAsync("ssh-keygen", ["-q", "-t", "ed25519", "-N", passphrase, "-f", file], TimeSpan.FromMinutes(1));
        var (key, known) = (await File.ReadAllTextAsync(file, None), await File.ReadAllTextAsync(file + ".pub", None));
        File.Delete(file);
        await scenario.Lab.RunAsync(host, $"mkdir -p -m 700 /root/.ssh; echo '{known.Trim()}' >> /root/.ssh/authorized_keys");
        return (key, passphrase);
    }

    // The bucket does not exist, so that the secrets pass through a failure too.
    private static async Task SetUpBackupsAsync(HttpClient api, Scenario scenario, string key, string passphrase)
    {
        await using var server = await WebhookReceiver.StartAsync(None);
        var host = scenario.Lab.Hosts[2].Address;
        var hostKey = (await SendAsync(api, "backups/targets/host-key", new { host })).GetProperty("hostKey").GetString();
        var sftp = new
        {
            host,
            hostKey,
            user = "root",
            privateKey = key,
            password = passphrase,
        };
        var s3 = new
        {
            endpoint = new Uri(server.Url).GetLeftPart(UriPartial.Authority),
            bucket = "missing",
            accessKey = "panel",
            secretKey = Canaries.NewPassword(),
        };
        server.Answer = WebhookReceiver.Says(404);
        scenario.Canaries.Add("a bucket's secret key", s3.secretKey);
        scenario.Canaries.Add(
            "the recovery key",
            (await SendAsync(api, "backups/recovery-key", null)).GetProperty("recoveryKey").GetString()!
        );
        foreach (var (target, works) in new (object, bool)[] { (new { name = "sftp", sftp }, true), (new { name = "s3", s3 }, false) })
        {
            var id = (await SendAsync(api, "backups/targets", target)).GetProperty("id").GetString();
            using var answer = await api.PostAsync($"api/v1/backups/targets/{id}/test", null, None);
            var text = await answer.Content.ReadAsStringAsync(None);
            Assert.True(answer.IsSuccessStatusCode == works, text);
            Assert.Empty(scenario.Canaries.In(text));
        }
    }

    private static async Task<Guid> CreateAsync(HttpClient api, Scenario scenario, string key, string passphrase)
    {
        var byPassword = await SendAsync(
            api,
            "credentials",
            new
            {
                name = "password",
                user = "root",
                kind = "Password",
                password = scenario.Password,
            }
        );
        var bySudo = await SendAsync(
            api,
            "credentials",
            new
            {
                name = "sudo",
                user = "ops",
                kind = "Password",
                password = scenario.Password,
                sudoPassword = scenario.Password,
            }
        );
        var byKey = await SendAsync(
            api,
            "credentials",
            new
            {
                name = "key",
                user = "root",
                kind = "PrivateKey",
                privateKey = key,
                passphrase,
            }
        );
        foreach (var (host, credential) in scenario.Lab.Hosts.Zip([byPassword, bySudo, byKey]))
        {
            var added = (
                await SendAsync(
                    api,
                    "hosts",
                    new { list = $"{host.Name} {host.Address}", credentialId = credential.GetProperty("id").GetString() }
                )
            )[0];
            var id = added.GetProperty("id").GetString();
            await SendAsync(api, $"hosts/{id}/trust", new { fingerprint = added.GetProperty("seenFingerprint").GetString() });
            await SendAsync(api, $"hosts/{id}/probe", null);
        }

        var package = (await SendAsync(api, "packages", new { path = Scenario.Simulator })).GetProperty("id").GetString();
        var names = scenario.Lab.Hosts.Select(h => h.Name).ToList();
        var plan = await SendAsync(
            api,
            "clusters?dryRun=true",
            new
            {
                name = "canary",
                package,
                masters = names[..2],
                workers = names[2..],
            }
        );
        var started = await SendAsync(
            api,
            "clusters",
            new
            {
                name = "canary",
                package,
                masters = names[..2],
                workers = names[2..],
                clusterId = plan.GetProperty("clusterId").GetString(),
                planHash = plan.GetProperty("hash").GetString(),
            }
        );
        return started.GetProperty("id").GetGuid();
    }

    private static async Task<JsonElement> SendAsync(HttpClient api, string path, object? body)
    {
        using var answer = await api.PostAsync($"api/v1/{path}", body is null ? null : JsonContent.Create(body), None);
        var text = await answer.Content.ReadAsStringAsync(None);
        Assert.True(answer.IsSuccessStatusCode, $"{path} answers {answer.StatusCode}: {text}");
        return JsonElement.Parse(text);
    }

    // Searches each page, renders it in both themes, and checks its accessibility.
    private static async Task PagesAsync(Browser browser, Scenario scenario, CanarySearch search, Guid deployment)
    {
        var cluster = (await scenario.Backend.Clusters.ListAsync(None)).Single();
        var faults = new List<string>();
        await search.PagesAsync(browser, cluster.Id, cluster.Spec.ControlPlane.First().HostId, deployment, route =>
            LookAsync(browser, route)
        );
        await using var stranger = await scenario.BrowseAsync();
        foreach (var route in (string[])["/login", "/login/code"])
        {
            await stranger.Page.GotoAsync(route);
            await LookAsync(stranger, route);
        }

        stranger.AssertClean();
        Assert.True(faults.Count == 0, string.Join('\n', faults));

        async Task LookAsync(Browser at, string route)
        {
            var name = route
                .Replace("{Id:guid}", "id", StringComparison.Ordinal)
                .Replace("{HostId:guid}", "host", StringComparison.Ordinal);
            await at.ShootInBothThemesAsync($"page{name.Replace('/', '-')}", async () =>
                faults.AddRange((await at.FaultsForReadersAsync()).Select(f => $"{route}: {f}"))
            );
        }
    }
}

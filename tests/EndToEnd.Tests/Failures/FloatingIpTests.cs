using System.Globalization;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using ClusterPanel.Core.Changes;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>A client outside a real cluster reaches its API at one address, whatever happens to the master that holds it.</summary>
[Slow]
public sealed class FloatingIpTests
{
    private const int Rounds = 5;
    private const string IsBackup = "journalctl -u clusterpanel-floating-ip | grep Entering | tail -n 1 | grep BACKUP";

    private static readonly string[] Masters = ["h1", "h2", "h3"];
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(15);
    private static readonly CancellationToken None = CancellationToken.None;

    [Fact]
    public async Task Holder_FailsOrLeaves_IsSoonFollowedByAnother()
    {
        await using var scenario = await Scenario.BeginAsync(3);
        using var api = await scenario.ApiAsync();
        var (lab, hosts) = (scenario.Lab, await scenario.AddHostsAsync(await scenario.RootPasswordAsync()));
        var (user, address) = (new Doctor(scenario, api, Guid.Empty), AddressIn(lab, 150));
        var before = await Task.WhenAll(Masters.Select(h => HostSnapshot.TakeAsync(lab, h)));
        await lab.RunAsync("h3", $"ip addr add {address}/24 dev eth0");
        string[] init = ["init", "--master", string.Join(',', hosts.Select(h => h.Address)), "--floating-ip", address, "--yes"];
        init = [.. init, "--pkg-url", await RealPackage.OfAsync("1.34")];
        Assert.Contains($"{address} is in use by", (await user.RunAsync(init)).Output, StringComparison.Ordinal);
        await lab.RunAsync("h3", $"ip addr del {address}/24 dev eth0");
        await user.SucceedsAsync(init);

        (string What, Func<string, Task> Begin, Func<string, Task> End)[] faults =
        [
            ("its keepalived is killed", h => lab.RunAsync(h, "pkill -KILL -x keepalived"), _ => Task.CompletedTask),
            (
                "its API server freezes",
                h => lab.RunAsync(h, "pkill -STOP kube-apiserver"),
                h => lab.RunAsync(h, "pkill -CONT kube-apiserver")
            ),
            ("it is cut off", h => lab.DoAsync("cut", h), h => lab.DoAsync("reconnect", h)),
            ("it loses power", h => lab.DoAsync("kill", h), h => lab.DoAsync("start", h)),
        ];
        List<string> missed = [];
        foreach (var (what, begin, end) in faults)
        {
            List<double> gaps = [];
            for (var round = 0; round < Rounds; round++)
            {
                var old = await HolderAsync(lab, address, Masters);
                gaps.Add(await LongestGapAsync(lab, address, () => begin(old), after: 6));
                var next = await HolderAsync(lab, address, [.. Masters.Except([old])]);
                await end(old);
                await scenario.UntilHostAsync(old, IsBackup, Limit);
                await Task.WhenAll(Masters.Select(m => scenario.UntilHostAsync(m, $"{Life.Kubectl} get --raw /readyz", Limit)));
                Assert.Equal(next, await HolderAsync(lab, address, Masters));
            }

            var figures = $"{what}: {string.Join(", ", gaps.Order().Select(g => $"{g:0.0}"))} s";
            await user.NoteAsync(figures);
            missed.AddRange(gaps.Order().ElementAt(Rounds / 2) > 3 ? [figures] : []);
        }

        var leaving = Array.IndexOf(Masters, await HolderAsync(lab, address, Masters));
        var gap = await LongestGapAsync(
            lab,
            address,
            () => user.SucceedsAsync("clean", "--master", hosts[leaving].Address, "--yes"),
            after: 1
        );
        await user.NoteAsync($"it is removed: {gap:0.0} s");
        Assert.Empty(HostSnapshot.Compare(before[leaving], await HostSnapshot.TakeAsync(lab, Masters[leaving])));
        await HolderAsync(lab, address, Masters);
        Assert.Empty(missed);
        Assert.InRange(gap, 0, 1);
    }

    [Fact]
    public async Task Address_SetLaterBehindFirewalls_FollowsEveryChange()
    {
        Assert.SkipWhen(PostgresServer.Programs is null, "needs PostgreSQL: apt-get install postgresql");
        await using var postgres = await PostgresServer.StartAsync(PostgresServer.Programs!);
        await using var scenario = await Scenario.BeginAsync(4, postgres.ConnectionString);
        using var api = await scenario.ApiAsync();
        var (lab, address) = (scenario.Lab, AddressIn(scenario.Lab, 150));
        await Task.WhenAll(lab.FlavorAsync("h1", "bare"), lab.InstallAsync("h2", null, "ufw"), lab.InstallAsync("h3", null, "firewalld"));
        await lab.RunAsync("h2", "ufw allow 22/tcp; ufw --force enable");
        await lab.RunAsync("h3", "systemctl enable --now firewalld");
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var before = await Task.WhenAll(Masters.Select(h => HostSnapshot.TakeAsync(lab, h)));
        var user = new Doctor(scenario, api, await UpgradeLab.CreateAsync(scenario, hosts, 3, await RealPackage.OfAsync("1.34")));
        Assert.Contains("in the subnet of", (await user.RunAsync("floating-ip", "192.0.2.9", "--yes")).Output, StringComparison.Ordinal);
        await SetInBrowserAsync(scenario, user.Id, address);

        var kubeconfig = await api.GetStringAsync($"api/v1/clusters/{user.Id}/kubeconfig", None);
        await lab.RunAsync("h4", $"cat > k; kubectl --kubeconfig k cluster-info | grep -F https://{address}:6443; rm k", kubeconfig);
        var holder = await HolderAsync(lab, address, Masters);
        var facts = (await scenario.Backend.Hosts.ProbeAsync(hosts.Single(h => h.Name == holder).Id, None)).Facts!;
        Assert.DoesNotContain(facts.Addresses, a => a.Contains(address, StringComparison.Ordinal));

        await Task.WhenAll(Masters.Select(m => lab.RunAsync(m, "systemctl stop clusterpanel-floating-ip")));
        await UntilFindingAsync("No master holds the floating IP");
        await user.SucceedsAsync(["repair", .. Masters, "--yes"]);
        await user.IsHealthyAsync();

        await IsUnnoticedAsync("maintained", h => new MaintainNodes(user.Id, [h], new(new(), new("true"), new(false))));
        var removed = await IsUnnoticedAsync("removed", h => new RemoveNodes(user.Id, [h], [], [], new()));
        await user.SucceedsAsync("join", "--master", hosts.Single(h => h.Name == removed).Address, "--yes");
        Assert.NotEqual(removed, await HolderAsync(lab, address, Masters));

        await scenario.Backend.Backups.CreateRecoveryKeyAsync(None);
        await user.SucceedsAsync("backups", "create", "--yes");
        var backup = (await scenario.Backend.Backups.ListAsync(user.Id, None)).Single();
        await user.SucceedsAsync("floating-ip", AddressIn(lab, 151), "--yes");
        await user.SucceedsAsync("backups", "restore", $"{backup.Id}", "--yes");
        await HolderAsync(lab, AddressIn(lab, 151), Masters);
        Assert.Empty(await HoldersAsync(lab, address, Masters));
        await user.IsHealthyAsync();

        await scenario.DoAsync(new ResetCluster(user.Id, []), Limit);
        var after = await Task.WhenAll(Masters.Select(h => HostSnapshot.TakeAsync(lab, h)));
        Assert.Equal("", string.Join('\n', before.Zip(after, HostSnapshot.Compare).SelectMany(differences => differences)));

        Task UntilFindingAsync(string text) =>
            Poll.UntilAsync(
                async () =>
                    $"{(await api.GetFromJsonAsync<JsonNode>($"api/v1/clusters/{user.Id}", None))!["health"]}".Contains(
                        text,
                        StringComparison.Ordinal
                    ),
                text,
                TimeSpan.FromMinutes(3)
            );

        async Task<string> IsUnnoticedAsync(string what, Func<Guid, ClusterChange> change)
        {
            var old = await HolderAsync(lab, address, Masters);
            var gap = await LongestGapAsync(
                lab,
                address,
                () => scenario.DoAsync(change(hosts.Single(h => h.Name == old).Id), Limit),
                after: 1
            );
            await user.NoteAsync($"the holder is {what}: {gap:0.0} s");
            Assert.InRange(gap, 0, 1);
            return old;
        }
    }

    private static async Task SetInBrowserAsync(Scenario scenario, Guid id, string address)
    {
        await using var browser = await scenario.BrowseAsync();
        await browser.SignInAsync(scenario.AdministratorPassword);
        await browser.Page.GotoAsync($"/clusters/{id}");
        await browser.Link("Change floating IP").ClickAsync();
        var field = browser.Page.GetByRole(Microsoft.Playwright.AriaRole.Textbox, new() { Name = "Floating IP" });
        await field.FillAsync(address);
        await field.PressAsync("Tab");
        await browser.Button("Set address").WaitForAsync();
        await browser.ShootAsync("floating-ip-plan");
        await browser.Button("Set address").ClickAsync();
        await browser.FinishedAsync();
        await browser.Page.GotoAsync($"/clusters/{id}");
        await browser.Page.GetByText($"Floating IP {address}", new() { Exact = true }).WaitForAsync();
        await browser.ShootAsync("floating-ip-holder", whole: true);
    }

    private static string AddressIn(LabHosts lab, int number) => $"{lab.Hosts[0].Address[..^2]}{number}";

    private static async Task<string> HolderAsync(LabHosts lab, string address, string[] among) =>
        Assert.Single(await HoldersAsync(lab, address, among));

    private static async Task<List<string>> HoldersAsync(LabHosts lab, string address, string[] among)
    {
        var have = await Task.WhenAll(among.Select(h => lab.TryAsync(h, $"ip -o addr show to {address} | grep -q inet")));
        return [.. among.Where((_, i) => have[i])];
    }

    // The longest time in which no request that began was answered, from before the action until some seconds after it.
    private static async Task<double> LongestGapAsync(LabHosts lab, string address, Func<Task> action, int after)
    {
        const string Client = """
            while [ ! -e "$0.stop" ] && read -r now _ < /proc/uptime; do
              { curl -skf -o /dev/null --noproxy '*' --max-time 0.9 "https://$1:6443/version" && echo "$now" >> "$0"; } &
              sleep "0.$(printf %02d $((10 - ${now#*.?})))"
            done
            wait
            """;
        var answers = Path.GetTempFileName();
        var client = Shell.RunAsync(
            Path.Combine(Repository.Root, "lab", "hosts"),
            ["outside", "sh", "-c", Client, answers, address],
            Limit
        );
        try
        {
            await Poll.UntilAsync(() => Task.FromResult(new FileInfo(answers).Length > 0), "the first answer", TimeSpan.FromMinutes(1));
            await action();
            var end = LabApplication.Now + after;
            await Poll.UntilAsync(() => Task.FromResult(LabApplication.Now > end + 1), "the last request", Limit);
            List<double> times =
            [
                .. File.ReadLines(answers).Select(l => double.Parse(l, CultureInfo.InvariantCulture)).Append(end).Order(),
            ];
            return times.Zip(times.Skip(1), (a, b) => b - a).Max();
        }
        finally
        {
            await File.WriteAllTextAsync($"{answers}.stop", "", None);
            await client;
            Array.ForEach([answers, $"{answers}.stop"], File.Delete);
        }
    }
}

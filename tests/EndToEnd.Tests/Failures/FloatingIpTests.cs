using System.Text.Json.Nodes;
using ClusterPanel.Core.Changes;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>A client outside a real cluster reaches its API at one address, whatever happens to the master that holds it.</summary>
[Slow]
public sealed class FloatingIpTests
{
    private static readonly string[] Masters = ["h1", "h2", "h3"];
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(15);
    private static readonly CancellationToken None = CancellationToken.None;

    [Fact]
    public async Task Holder_FailsOrLeaves_IsSoonFollowedByAnother()
    {
        await using var scenario = await Scenario.BeginAsync(3);
        using var api = await scenario.ApiAsync();
        var (lab, hosts) = (scenario.Lab, await scenario.AddHostsAsync(await scenario.RootPasswordAsync()));
        var (user, shared) = (new Doctor(scenario, api, Guid.Empty), new SharedAddress(lab, 150));
        var address = shared.Address;
        var before = await Task.WhenAll(Masters.Select(h => HostSnapshot.TakeAsync(lab, h)));
        await lab.RunAsync("h3", $"ip addr add {address}/24 dev eth0");
        string[] init = ["init", "--master", string.Join(',', hosts.Select(h => h.Address)), "--floating-ip", address, "--yes"];
        init = [.. init, "--pkg-url", await RealPackage.OfAsync("1.34")];
        Assert.Contains($"{address} is in use by", (await user.RunAsync(init)).Output, StringComparison.Ordinal);
        await lab.RunAsync("h3", $"ip addr del {address}/24 dev eth0");
        await user.SucceedsAsync(init);

        var missed = await shared.SlowMovesAsync(
            scenario,
            user,
            Masters,
            "clusterpanel-floating-ip",
            "kube-apiserver",
            $"{Life.Kubectl} get --raw /readyz"
        );

        var leaving = Array.IndexOf(Masters, await shared.HolderAsync(Masters));
        var gap = await shared.LongestGapAsync(() => user.SucceedsAsync("clean", "--master", hosts[leaving].Address, "--yes"), after: 1);
        await user.NoteAsync($"it is removed: {gap:0.0} s");
        Assert.Empty(HostSnapshot.Compare(before[leaving], await HostSnapshot.TakeAsync(lab, Masters[leaving])));
        await shared.HolderAsync(Masters);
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
        var (lab, shared, other) = (scenario.Lab, new SharedAddress(scenario.Lab, 150), new SharedAddress(scenario.Lab, 151));
        var address = shared.Address;
        await Task.WhenAll(lab.FlavorAsync("h1", "bare"), lab.InstallAsync("h2", null, "ufw"), lab.InstallAsync("h3", null, "firewalld"));
        await lab.RunAsync("h2", "ufw allow 22/tcp; ufw --force enable; systemctl daemon-reload");
        await lab.RunAsync("h3", "systemctl enable --now firewalld");
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var before = await Task.WhenAll(Masters.Select(h => HostSnapshot.TakeAsync(lab, h)));
        var user = new Doctor(scenario, api, await UpgradeLab.CreateAsync(scenario, hosts, 3, await RealPackage.OfAsync("1.34")));
        Assert.Contains("in the subnet of", (await user.RunAsync("floating-ip", "192.0.2.9", "--yes")).Output, StringComparison.Ordinal);
        await SetInBrowserAsync(scenario, user.Id, address);

        var kubeconfig = await api.GetStringAsync($"api/v1/clusters/{user.Id}/kubeconfig", None);
        await lab.RunAsync("h4", $"cat > k; kubectl --kubeconfig k cluster-info | grep -F https://{address}:6443; rm k", kubeconfig);
        var holder = await shared.HolderAsync(Masters);
        var facts = (await scenario.Backend.Hosts.ProbeAsync(hosts.Single(h => h.Name == holder).Id, None)).Facts!;
        Assert.DoesNotContain(facts.Addresses, a => a.Contains(address, StringComparison.Ordinal));

        await Task.WhenAll(Masters.Select(m => lab.RunAsync(m, "systemctl stop clusterpanel-floating-ip")));
        await UntilFindingAsync("No master holds the floating IP");
        await user.SucceedsAsync(["repair", .. Masters, "--yes"]);
        await user.IsHealthyAsync();

        await IsUnnoticedAsync("maintained", h => new MaintainNodes(user.Id, [h], new(new(), new("true"), new(false))));
        var removed = await IsUnnoticedAsync("removed", h => new RemoveNodes(user.Id, [h], [], [], new()));
        await user.SucceedsAsync("join", "--master", hosts.Single(h => h.Name == removed).Address, "--yes");
        Assert.NotEqual(removed, await shared.HolderAsync(Masters));

        await user.SucceedsAsync("backups", "create", "--yes");
        var backup = (await scenario.Backend.Backups.ListAsync(user.Id, None)).Single();
        await user.SucceedsAsync("floating-ip", other.Address, "--yes");
        await user.SucceedsAsync("backups", "restore", $"{backup.Id}", "--yes");
        await other.HolderAsync(Masters);
        Assert.Empty(await shared.HoldersAsync(Masters));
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
            var old = await shared.HolderAsync(Masters);
            var gap = await shared.LongestGapAsync(() => scenario.DoAsync(change(hosts.Single(h => h.Name == old).Id), Limit), after: 1);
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
}

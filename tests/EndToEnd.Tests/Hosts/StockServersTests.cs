using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Hosts;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>A real cluster on hosts that resemble servers as their vendors ship them, without any repository.</summary>
[Slow]
public sealed class StockServersTests
{
    // What an update of libc does on Ubuntu, and a change of the profile on RHEL.
    private const string Update = """
        set -e
        cd /usr/lib/x86_64-linux-gnu; cp -p libc.so.6 libc.new; mv libc.new libc.so.6
        if command -v needrestart; then needrestart -l; fi
        if command -v tuned-adm; then tuned-adm profile lab; fi
        grep -x 1 /proc/sys/net/ipv4/ip_forward
        """;

    private static readonly string[] Flavors = ["bare", "rhel", "ubuntu", "bare", "rhel"];
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(25);

    [Fact]
    public async Task Cluster_OfAllFlavors_IsCreatedRestartedMaintainedUpgradedAndReset()
    {
        var (package, next) = (await RealPackage.OfAsync("1.33"), await RealPackage.OfAsync("1.34"));
        await using var scenario = await Scenario.BeginAsync(Flavors.Length, release: "trixie");
        using var api = await scenario.ApiAsync();
        var (lab, names) = (scenario.Lab, scenario.Lab.Hosts.Select(h => h.Name).ToArray());
        await Task.WhenAll(names.Zip(Flavors, lab.FlavorAsync));
        var secrets = new CredentialSecrets { Password = scenario.Password, SudoPassword = scenario.Password };
        var login = await scenario.Backend.Credentials.AddAsync(
            "ops",
            "ops",
            CredentialKind.Password,
            secrets,
            null,
            CancellationToken.None
        );
        await RestartAllAsync();
        var hosts = await scenario.AddHostsAsync(login);
        var before = await SnapshotsAsync();

        var user = new Doctor(scenario, api, await UpgradeLab.CreateAsync(scenario, hosts, 3, package));
        await RestartAllAsync();
        await Task.WhenAll(names[..3].Select(h => scenario.UntilHostAsync(h, $"{Life.Kubectl} get --raw /readyz", Limit)));
        await ClusterUse.PodsRunAsync(scenario, "h1", names);
        await user.IsHealthyAsync();
        await scenario.DoAsync(new MaintainNodes(user.Id, [.. hosts.Take(3).Select(h => h.Id)], new(new(), new(Update), null)), Limit);
        await scenario.DoAsync(new UpgradeCluster(user.Id, [(await UpgradeLab.RegisterAsync(scenario, next)).Id]), Limit);
        await ClusterUse.PodsRunAsync(scenario, "h2", names);
        await user.IsHealthyAsync();
        Assert.Contains("clusterpanel_apilb", await lab.PacketRulesAsync("h4"), StringComparison.Ordinal);
        await scenario.DoAsync(new ResetCluster(user.Id, []), Limit);

        var differences = names
            .Zip(before, await SnapshotsAsync())
            .SelectMany(h => HostSnapshot.Compare(h.Second, h.Third).Select(d => $"{h.First} {d}"))
            .ToList();
        Assert.True(differences.Count == 0, string.Join('\n', differences));
        Assert.Equal("", await lab.PacketRulesAsync("h1") + await lab.PacketRulesAsync("h4"));

        Task<IReadOnlyList<string>[]> SnapshotsAsync() => Task.WhenAll(names.Select(h => HostSnapshot.TakeAsync(lab, h)));

        async Task RestartAllAsync()
        {
            await Task.WhenAll(names.Select(h => lab.DoAsync("reboot", h)));
            await Task.WhenAll(names.Select(h => lab.TryAsync(h, "systemctl is-system-running --wait")));
        }
    }
}

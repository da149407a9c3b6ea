using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Preflight;
using ClusterPanel.Core.Tests.Steps;
using ClusterPanel.Core.Tests.Upgrades;
using ClusterPanel.Core.Upgrades;

namespace ClusterPanel.Core.Tests.Changes;

public sealed class UpgradeServiceTests
{
    private const string Nodes = "h1 v1.20.2 True\nh2 v1.20.2 True\nh3 v1.20.2 True\nh4 v1.20.2 True\nh5 v1.20.2 True\n";

    private readonly ClusterChangeBench _bench = new();

    public UpgradeServiceTests() =>
        _bench.Sessions.Respond = (host, command, _) => Task.FromResult(FakeSessions.Ok(Answer(host.Name, command.Summary)));

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task TargetsAsync_MinorIsMissing_NamesItUntilItIsRegistered()
    {
        Register("v1.19.16", "v1.20.7", "v1.21.2", "v1.23.17");
        Assert.Equal(
            [
                "v1.20.7: v1.20.7",
                "v1.21.2: v1.21.2",
                "v1.23.17: Kubernetes cannot skip a minor version. Register a package of v1.22 first.",
            ],
            await TargetsAsync()
        );

        Register("v1.22.4", "v1.22.17");
        Assert.Equal("v1.23.17: v1.21.2 v1.22.17 v1.23.17", (await TargetsAsync())[^1]);
    }

    // Workers may be older, masters may not.
    [Theory]
    [InlineData("h2", "v1.21.2: v1.20.7 v1.21.2")]
    [InlineData("h4", "v1.21.2: v1.21.2")]
    public async Task TargetsAsync_LastUpgradeIsIncomplete_OffersToCompleteIt(string older, string next)
    {
        Register("v1.20.7", "v1.21.2");
        _bench.UpgradeAllBut(older);

        Assert.Equal(["v1.20.7: v1.20.7", next], await TargetsAsync());
    }

    [Fact]
    public async Task GatesAsync_SuitableCluster_OpensAllAndChangesNothing()
    {
        var gates = await GatesAsync("v1.21.2");

        Assert.Equal(Gates.All.Except([Gates.Kernel]).Select(g => g.Key), gates.Select(g => g.Key));
        Assert.All(gates, g => Assert.Equal((Verdict.Ok, (string?)null), (g.Verdict, g.Fix)));
        Assert.All(gates, g => Assert.Empty(g.Items));
        Assert.DoesNotContain(_bench.Sessions.Ran, r => r.Command.Script.Contains("flock -w", StringComparison.Ordinal));
    }

    [Fact]
    public async Task GatesAsync_WorkerIsUnreachable_WarnsAndNamesIt()
    {
        _bench.SwitchOff("h5");

        var gate = (await GatesAsync("v1.21.2"))[0];

        Assert.Equal(("nodes", Verdict.Warning), (gate.Key, gate.Verdict));
        Assert.Equal(["h5"], gate.Items);
    }

    [Fact]
    public async Task GatesAsync_FirstMasterIsUnreachable_ReadsTheClusterThroughAnother()
    {
        _bench.SwitchOff("h1");

        var gate = (await GatesAsync("v1.21.2"))[0];

        Assert.Equal(("nodes", Verdict.Failed), (gate.Key, gate.Verdict));
        Assert.Contains(_bench.Sessions.Ran, r => r.Host == "h2" && r.Command.Summary == UpgradesMessages.ReadNodes);
    }

    [Fact]
    public async Task GatesAsync_NoMasterIsReachable_SaysWhy()
    {
        _bench.Sessions.OnOpen = host => throw new HostUnreachableException(host.Name, "no route");

        var e = await Assert.ThrowsAsync<ConflictException>(() => GatesAsync("v1.21.2"));

        Assert.Contains("no route", e.Message, StringComparison.Ordinal);
    }

    // The versions between them come first, and change what these gates read.
    [Fact]
    public async Task GatesAsync_SeveralVersionsAhead_LeavesSomeForLater()
    {
        var later = (await GatesAsync("v1.23.17")).Where(g => !g.IsChecked).ToList();

        Assert.Equal(["versions", "etcd-version", "kubeadm-configuration"], later.Select(g => g.Key));
        Assert.All(later, g => Assert.Equal(UpgradesMessages.CheckedLater, g.Measured));
    }

    [Theory]
    [InlineData(false, Verdict.Failed)]
    [InlineData(true, Verdict.Warning)]
    public async Task GatesAsync_HostsWithCgroupV1_PassIfTheUpgradeAllowsThem(bool allowCgroupV1, Verdict verdict)
    {
        _bench.Sessions.Respond = (host, command, _) =>
            Task.FromResult(
                FakeSessions.Ok(Answer(host.Name, command.Summary).Replace("cgroup2fs", "tmpfs", StringComparison.Ordinal))
            );

        var gates = await GatesAsync("v1.35.0", allowCgroupV1);

        Assert.Equal(verdict, gates.Single(g => g.Key == "cgroup").Verdict);
    }

    private static string Answer(string host, Message summary) =>
        summary.Key switch
        {
            "Upgrades.ReadNodes" => Nodes,
            "Upgrades.ReadEtcd" => Etcdctl.Running(("h1", "3.4.13"), ("h2", "3.4.13"), ("h3", "3.4.13")),
            "Upgrades.ReadConfiguration" => "apiVersion: kubeadm.k8s.io/v1beta2\nkind: ClusterConfiguration\n",
            "Upgrades.ReadKubeletFlags" => "runtime ours\n",
            _ when summary == HostFactsScript.Command.Summary => HostGatesTests.Facts.Replace("h4", host, StringComparison.Ordinal),
            _ => "",
        };

    private void Register(params string[] versions) =>
        _bench.Packages.Packages.AddRange(versions.Select(v => Samples.OtherPackage(v, ClusterGatesTests.Complete)));

    private async Task<IReadOnlyList<UpgradeGate>> GatesAsync(string version, bool allowCgroupV1 = false)
    {
        Register(version);
        return await _bench.Upgrades.GatesAsync(Samples.ClusterId, _bench.Packages.Packages[^1].Id, allowCgroupV1, Stop);
    }

    // "VERSION: " and the versions on the way, or the obstacle.
    private async Task<IReadOnlyList<string>> TargetsAsync() =>
        [
            .. (await _bench.Upgrades.TargetsAsync(Samples.ClusterId, Stop)).Select(t =>
                $"{t.Version}: {t.Obstacle ?? string.Join(' ', t.Hops.Select(VersionOf))}"
            ),
        ];

    private KubernetesVersion VersionOf(Guid package) => _bench.Packages.Packages.Single(p => p.Id == package).Manifest.Version;
}

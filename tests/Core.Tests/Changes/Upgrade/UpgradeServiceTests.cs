using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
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
    public async Task CheckAsync_SuitableCluster_PassesAllAndChangesNothing()
    {
        var findings = await CheckAsync("v1.21.2");

        Assert.Equal(UpgradeChecks.All.Except([UpgradeChecks.Kernel]).Select(c => c.Key), findings.Select(f => f.Check.Key));
        Assert.All(findings, f => Assert.Equal((Verdict.Ok, (string?)null), (f.Verdict, f.Fix)));
        Assert.All(findings, f => Assert.Empty(f.Items));
        Assert.DoesNotContain(_bench.Sessions.Ran, r => r.Command.Script.Contains("flock -w", StringComparison.Ordinal));
    }

    [Fact]
    public async Task CheckAsync_WorkerIsUnreachable_WarnsAndNamesIt()
    {
        _bench.SwitchOff("h5");

        var finding = (await CheckAsync("v1.21.2"))[0];

        Assert.Equal(("nodes", Verdict.Warning), (finding.Check.Key, finding.Verdict));
        Assert.Equal(["h5"], finding.Items);
    }

    [Fact]
    public async Task CheckAsync_FirstMasterIsUnreachable_ReadsTheClusterThroughAnother()
    {
        _bench.SwitchOff("h1");

        var finding = (await CheckAsync("v1.21.2"))[0];

        Assert.Equal(("nodes", Verdict.Failed), (finding.Check.Key, finding.Verdict));
        Assert.Contains(_bench.Sessions.Ran, r => r.Host == "h2" && r.Command.Summary == UpgradesMessages.ReadNodes);
    }

    [Fact]
    public async Task CheckAsync_NoMasterIsReachable_SaysWhy()
    {
        _bench.Sessions.OnOpen = host => throw new HostUnreachableException(host.Name, "no route");

        var e = await Assert.ThrowsAsync<ConflictException>(() => CheckAsync("v1.21.2"));

        Assert.Contains("no route", e.Message, StringComparison.Ordinal);
    }

    // The versions between them come first, and change what these checks read.
    [Fact]
    public async Task CheckAsync_SeveralVersionsAhead_LeavesSomeForLater()
    {
        var later = (await CheckAsync("v1.23.17")).Where(f => !f.IsChecked).ToList();

        Assert.Equal(["versions", "etcd-version", "kubeadm-configuration"], later.Select(f => f.Check.Key));
        Assert.All(later, f => Assert.Equal(UpgradesMessages.CheckedLater, f.Measured));
    }

    [Theory]
    [InlineData(false, Verdict.Failed)]
    [InlineData(true, Verdict.Warning)]
    public async Task CheckAsync_HostsWithCgroupV1_PassIfTheUpgradeAllowsThem(bool allowCgroupV1, Verdict verdict)
    {
        _bench.Sessions.Respond = (host, command, _) =>
            Task.FromResult(FakeSessions.Ok(Answer(host.Name, command.Summary).Replace("cgroup2fs", "tmpfs", StringComparison.Ordinal)));

        var findings = await CheckAsync("v1.35.0", allowCgroupV1);

        Assert.Equal(verdict, findings.Single(f => f.Check.Key == "cgroup").Verdict);
    }

    private static string Answer(string host, Message summary) =>
        summary.Key switch
        {
            "Upgrades.ReadNodes" => Nodes,
            "Upgrades.ReadEtcd" => Etcdctl.Running(("h1", "3.4.13"), ("h2", "3.4.13"), ("h3", "3.4.13")),
            "Upgrades.ReadConfiguration" => "apiVersion: kubeadm.k8s.io/v1beta2\nkind: ClusterConfiguration\n",
            "Upgrades.ReadKubeletFlags" => "runtime ours\n",
            _ when summary == HostFactsScript.Command.Summary => HostChecksTests.Facts.Replace("h4", host, StringComparison.Ordinal),
            _ => "",
        };

    private void Register(params string[] versions) =>
        _bench.Packages.Packages.AddRange(versions.Select(v => Samples.OtherPackage(v, ClusterChecksTests.Complete)));

    private async Task<IReadOnlyList<Finding>> CheckAsync(string version, bool allowCgroupV1 = false)
    {
        Register(version);
        return await _bench.Upgrades.CheckAsync(Samples.ClusterId, _bench.Packages.Packages[^1].Id, allowCgroupV1, Stop);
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

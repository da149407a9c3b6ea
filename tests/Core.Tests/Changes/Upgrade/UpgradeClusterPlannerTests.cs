using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Tests.Steps;

namespace ClusterPanel.Core.Tests.Changes;

public sealed class UpgradeClusterPlannerTests
{
    private readonly ClusterChangeBench _bench = new() { Etcd = Etcdctl.Running(("h1", "3.4.13"), ("h2", "3.4.13"), ("h3", "3.4.13")) };

    public UpgradeClusterPlannerTests()
    {
        _bench.Packages.Packages.AddRange(
            new[] { "v1.20.1", "v1.20.7", "v1.21.2", "v1.22.17", "v1.23.17" }.Select(v => Samples.OtherPackage(v))
        );
    }

    [Fact]
    public async Task PreviewAsync_NobodyHasSetUpBackups_BeginsWithOne() =>
        Assert.Equal("save-backup", (await _bench.PlanAsync(Change("v1.21.2"))).Stages[0].Step);

    [Fact]
    public async Task PreviewAsync_SeveralVersions_EndsEachTimeWithTheMasterThatLeadsEtcd()
    {
        var plan = await _bench.PlanAsync(Change("v1.21.2", "v1.22.17"));

        Assert.Equal("Upgrade cluster blue from v1.20.2 to v1.21.2, then v1.22.17", plan.Title);
        Assert.Equal(
            ["h2", "h3", "h1"],
            plan.Parts().First().Stages.Where(s => s.Step == "upgrade-control-plane").Select(s => s.Hosts[0].Member.HostName)
        );
        Assert.Equal(Id("v1.22.17"), plan.Spec.PackageId);
    }

    [Fact]
    public async Task PreviewAsync_Kubeadm1300_IsRefusedAlsoOnTheWayToALaterVersion()
    {
        Run("v1.29.4", next: "v1.30.0");
        _bench.Packages.Packages.Add(Samples.OtherPackage("v1.31.4"));

        var e = await Assert.ThrowsAsync<InvalidInputException>(() => _bench.PreviewAsync(Change("v1.30.0", "v1.31.4")));
        var without = await _bench.Upgrades.TargetsAsync(Samples.ClusterId, TestContext.Current.CancellationToken);
        _bench.Packages.Packages.Add(Samples.OtherPackage("v1.30.1"));
        var with = await _bench.Upgrades.TargetsAsync(Samples.ClusterId, TestContext.Current.CancellationToken);

        Assert.Contains("Register a package of v1.30.1", e.Message, StringComparison.Ordinal);
        Assert.Equal([e.Message, e.Message], without.Select(t => t.Obstacle));
        Assert.Equal([Id("v1.30.1"), Id("v1.31.4")], with[^1].Hops);
    }

    // The last master was lost during the upgrade and removed.
    [Theory]
    [InlineData("v1.30.0")]
    [InlineData("v1.31.4")]
    public async Task PreviewAsync_NoNodeIsOldButTheUpgradeWasNotVerified_CanBeCompleted(string version)
    {
        Run(version, next: version);

        Assert.Equal(Id(version), (await _bench.PlanAsync(Change(version))).Spec.PackageId);
    }

    [Theory]
    [InlineData("v1.21.2", "v1.22.16", "use v1.22.17 or later.")]
    [InlineData("v1.21.2", "v1.22.17", null)]
    [InlineData("v1.22.4", "v1.23.13", "use v1.23.15 or later.")]
    [InlineData("v1.22.4", "v1.23.14", null)]
    public async Task PreviewAsync_EtcdCanCorruptItsData_NamesABetterPatch(string version, string next, string? advice)
    {
        Run(version, next);

        Assert.Equal(advice, (await WarningAsync(next))?.Split(", ")[^1]);
    }

    [Theory]
    [InlineData("Choose the version to upgrade to.")]
    [InlineData("Kubernetes cannot be downgraded from v1.20.2 to v1.20.1.", "v1.20.1")]
    [InlineData("Kubernetes cannot be downgraded from v1.21.2 to v1.20.7.", "v1.21.2", "v1.20.7")]
    [InlineData("The cluster already runs v1.20.2.", "v1.20.2")]
    [InlineData("Kubernetes cannot skip a minor version: between v1.20.2 and v1.22.17, choose a package of v1.21.", "v1.22.17")]
    [InlineData("Kubernetes cannot skip a minor version: between v1.21.2 and v1.23.17, choose a package of v1.22.", "v1.21.2", "v1.23.17")]
    public async Task PreviewAsync_NoWayForKubernetes_IsRefused(string message, params string[] versions)
    {
        var e = await Assert.ThrowsAsync<InvalidInputException>(() => _bench.PreviewAsync(Change(versions)));

        Assert.Equal(("packages", message), (Assert.Single(e.Errors).Field, e.Errors[0].Message));
    }

    [Fact]
    public async Task PreviewAsync_PackageIsGoneOrUnsuitable_IsRefused()
    {
        var arm = Samples.OtherPackage("v1.21.2", m => m with { Architecture = "arm64" });
        _bench.Packages.Packages.Add(arm);
        _bench.Packages.Packages.Single(p => p.Id == Id("v1.21.2")).FileState = PackageFileState.Missing;

        foreach (var id in new[] { Guid.NewGuid(), arm.Id, Id("v1.21.2") })
        {
            var e = await Assert.ThrowsAsync<InvalidInputException>(() => _bench.PreviewAsync(new UpgradeCluster(Samples.ClusterId, [id])));
            Assert.Equal("packages", Assert.Single(e.Errors).Field);
        }
    }

    [Theory]
    [InlineData(0, null, null, "workersAtOnce")]
    [InlineData(51, null, null, "workersAtOnce")]
    [InlineData(1, 0, null, "maxUnavailable")]
    [InlineData(1, 1001, null, "maxUnavailable")]
    [InlineData(1, null, 0, "drainMinutes")]
    [InlineData(1, null, 121, "drainMinutes")]
    public async Task PreviewAsync_InvalidNumber_NamesItsField(int workersAtOnce, int? maxUnavailable, int? drainMinutes, string field)
    {
        var change = Change("v1.21.2") with { WorkersAtOnce = workersAtOnce, MaxUnavailable = maxUnavailable, DrainMinutes = drainMinutes };

        Assert.Equal(
            field,
            Assert.Single((await Assert.ThrowsAsync<InvalidInputException>(() => _bench.PreviewAsync(change))).Errors).Field
        );
    }

    [Fact]
    public async Task PreviewAsync_WorkerIsNotReady_ComesFirst()
    {
        _bench.Api.NotReady.Add("h5");

        var plan = await _bench.PlanAsync(Change("v1.21.2"));

        Assert.Equal(["h5", "h4"], plan.Stages.Single(s => s.Key == "upgrade-workers").Hosts.Select(h => h.Member.HostName));
    }

    [Theory]
    [InlineData(1, "The cluster's API is unavailable while a master restarts. Three masters would prevent this.")]
    [InlineData(3, null)]
    public async Task PreviewAsync_FewerThanThreeMasters_WarnsAboutTheInterruption(int masters, string? warning)
    {
        _bench.Cluster.Spec = Samples.Spec(masters: masters);
        _bench.Etcd = Etcdctl.Running([.. Enumerable.Range(1, masters).Select(i => ($"h{i}", "3.4.13"))]);

        Assert.Equal(warning, await WarningAsync("v1.21.2"));
    }

    [Fact]
    public async Task PreviewAsync_CgroupV1IsAllowed_TellsKubeletAndKubeadmAndIsKeptInTheSpec()
    {
        Run("v1.34.0", next: "v1.35.0");

        var plan = await _bench.PlanAsync(Change("v1.35.0") with { AllowCgroupV1 = true });

        Assert.True(plan.Spec.AllowsCgroupV1);
        Assert.Contains("allows_cgroup_v1='yes'", Script("configure-upgrade", "write-configuration"), StringComparison.Ordinal);
        Assert.Contains("SystemVerification", Script("upgrade-control-plane", "upgrade"), StringComparison.Ordinal);

        string Script(string step, string command) =>
            plan.Stages.First(s => s.Step == step).Hosts[0].Commands.Single(c => c.Key == command).Script;
    }

    [Fact]
    public async Task PreviewAsync_VersionWithoutCgroupV1_CannotAllowIt()
    {
        Run("v1.38.0", next: "v1.39.0");

        var e = await Assert.ThrowsAsync<InvalidInputException>(() => _bench.PreviewAsync(Change("v1.39.0") with { AllowCgroupV1 = true }));

        Assert.Equal("allowCgroupV1", Assert.Single(e.Errors).Field);
    }

    // After an upgrade that was stopped, or that has skipped a worker.
    [Theory]
    [InlineData("h2", "v1.21.2", "The upgrade to v1.20.7 is incomplete, because some masters have an older version. Choose v1.20.7 first.")]
    [InlineData("h2", "v1.20.7", null)]
    [InlineData("h4", "v1.21.2", null)]
    [InlineData("h4", "v1.20.7", null)]
    public async Task PreviewAsync_NodeHasAnOlderVersion_CanBeCompleted(string node, string version, string? message)
    {
        _bench.UpgradeAllBut(node);

        var e = await Record.ExceptionAsync(() => _bench.PreviewAsync(Change(version)));

        Assert.Equal(message, e?.Message);
    }

    [Fact]
    public async Task StartAsync_AcceptedRisk_IsInThePlanAndTheAuditLog()
    {
        var change = Change("v1.21.2") with { Accepted = ["budget:shop/db"] };

        var deployment = await _bench.StartAsync(change, (await _bench.PreviewAsync(change)).Hash);

        Assert.Equal(change.Accepted, _bench.Store.Plans[deployment.Id].Accepted);
        Assert.EndsWith("accepted: budget:shop/db", Assert.Single(_bench.Store.Entries).After, StringComparison.Ordinal);
    }

    private void Run(string version, string next)
    {
        _bench.Api.Running = _bench.Api.Running! with { Version = KubernetesVersion.Parse(version) };
        _bench.Packages.Packages.Add(Samples.OtherPackage(next));
    }

    private UpgradeCluster Change(params string[] versions) => new(Samples.ClusterId, [.. versions.Select(Id)]);

    private Guid Id(string version) => _bench.Packages.Packages.First(p => p.Manifest.Version.ToString() == version).Id;

    // Beside the sentence that every upgrade without the other parts has.
    private async Task<string?> WarningAsync(string version) =>
        (await _bench.PlanAsync(Change(version))).Warning!.English.Split('\n').SingleOrDefault(s => s != PartMessages.PartsStay.English);
}

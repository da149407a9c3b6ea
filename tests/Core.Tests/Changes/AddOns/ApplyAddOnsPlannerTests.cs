using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Plans;

namespace ClusterPanel.Core.Tests.Changes;

public sealed class ApplyAddOnsPlannerTests
{
    private readonly ClusterChangeBench _bench = new();

    [Fact]
    public async Task PreviewAsync_AnotherPackage_SendsItToAllNodesAndNamesTheImagesThatItLacks()
    {
        _bench.Cluster.Spec = _bench.Cluster.Spec with { AddOns = [new("a", ["x.io/a:1"]), new("old", ["x.io/old:1"])] };
        var package = Register();

        var plan = await _bench.PlanAsync(new ApplyAddOns(Samples.ClusterId, ["b", "a", "b"], package.Id));

        Assert.Equal(["send-package 5", "import-images 5", "add-on-1 1", "add-on-2 1"], Required(plan));
        Assert.Equal(package.Id, plan.Spec.PackageId);
        Assert.Equal(["a", "b", "old"], plan.Spec.AddOns!.Select(a => a.Name));
        Assert.Matches("lacks images of old, .*: x.io/old:1", plan.Warning?.English);
    }

    [Fact]
    public async Task PreviewAsync_ClustersOwnPackage_NeedsOnlyOneMaster()
    {
        _bench.Cluster.Spec = _bench.Cluster.Spec with { PackageId = Register().Id };

        var plan = await _bench.PlanAsync(new ApplyAddOns(Samples.ClusterId, ["a"]));

        Assert.Equal(["add-on-1 1"], Required(plan));
        Assert.Null(plan.Warning);
    }

    [Theory]
    [InlineData(false, "shop/web\nblog/web\n", true)]
    [InlineData(false, "", false)]
    [InlineData(true, "shop/web\n", false)]
    public async Task PreviewAsync_GatewayBeginsToRedirect_IsARiskThatNamesTheIngresses(bool hasRedirected, string ingresses, bool isRisk)
    {
        var gateway = new Core.Packages.AddOn("traefik", []) { IsGateway = true, RedirectsHttp = true };
        var package = Samples.OtherPackage(Samples.OldVersion, m => m with { AddOns = [gateway] });
        _bench.Packages.Packages.Add(package);
        _bench.Cluster.Spec = _bench.Cluster.Spec with { AddOns = [gateway with { RedirectsHttp = hasRedirected }] };
        _bench.Sessions.Respond = (_, command, _) =>
            Task.FromResult(FakeSessions.Ok(command.Script == PlainIngresses.Script ? ingresses : ""));
        var change = new ApplyAddOns(Samples.ClusterId, ["traefik"], package.Id);

        var refusal = (ConflictException?)await Record.ExceptionAsync(() => _bench.PlanAsync(change));

        Assert.Equal(isRisk, refusal?.Risks[0].What.English.Contains("shop/web, blog/web (2 in all)", StringComparison.Ordinal) == true);
        Assert.NotNull(await _bench.PlanAsync(change with { Accepted = isRisk ? ["https-redirect"] : [] }));
    }

    [Theory]
    [InlineData("v1.20.3", "amd64", "a", "packageId")]
    [InlineData(Samples.OldVersion, "arm64", "a", "packageId")]
    [InlineData(Samples.OldVersion, "amd64", "c", "addOns")]
    public async Task PreviewAsync_PackageDoesNotFit_NamesTheField(string version, string architecture, string name, string field)
    {
        var change = new ApplyAddOns(Samples.ClusterId, [name], Register(version, architecture).Id);

        Assert.Equal(field, (await Assert.ThrowsAsync<InvalidInputException>(() => _bench.PlanAsync(change))).Errors[0].Field);
    }

    [Fact]
    public async Task PreviewAsync_UpgradeOrNewNodeWithoutTheImages_Warns()
    {
        _bench.Cluster.Spec = _bench.Cluster.Spec with { AddOns = [new("a", ["x.io/a:1"])] };

        Assert.Matches(
            "x.io/a:1",
            (await _bench.PlanAsync(new UpgradeCluster(Samples.ClusterId, [Register("v1.20.3").Id]))).Warning?.English
        );
        Assert.Matches("x.io/a:1", (await _bench.PlanAsync(new AddNodes(Samples.ClusterId, [], [Samples.HostId(6)]))).Warning?.English);
    }

    [Fact]
    public void Build_NewClusterWithAnAddOn_AppliesItLastAndIsUsableWithoutIt()
    {
        var (creation, package) = (new ClusterSpecBench { Request = { AddOns = ["b"] } }, Register());

        var plan = CreateClusterPlan.Build(
            new(Samples.ClusterId, ClusterSpecBuilder.Build(creation.Request, creation.Hosts, package, []), package)
        );

        Assert.Equal(
            [("Verify cluster", false), ("Apply add-on b", true)],
            plan.Stages.TakeLast(2).Select(s => (s.Title, s.FollowsChange))
        );
        Assert.False(plan.Stages[^1].Optional);
    }

    private static IEnumerable<string> Required(Plan plan) => plan.Stages.Where(s => !s.Optional).Select(s => $"{s.Key} {s.Hosts.Count}");

    private OfflinePackage Register(string version = Samples.OldVersion, string architecture = "amd64")
    {
        var package = Samples.OtherPackage(version, m => m with { Architecture = architecture, AddOns = [new("a", []), new("b", [])] });
        _bench.Packages.Packages.Add(package);
        return package;
    }
}

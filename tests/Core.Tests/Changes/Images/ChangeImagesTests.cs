using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Plans;
using static ClusterPanel.Tests.Fakes.FakeImageStore;

namespace ClusterPanel.Core.Tests.Changes;

public sealed class ChangeImagesTests
{
    private readonly ClusterChangeBench _bench = new();

    private static AddNodes AddWorker => new(Samples.ClusterId, [], [Samples.Host(6).Id]);

    [Theory]
    [InlineData("shop:1", "arm64", "is for arm64, but the nodes are amd64")]
    [InlineData("k8s.gcr.io/pause:9", "amd64", "belongs to Kubernetes")]
    [InlineData("registry.k8s.io/coredns/coredns:v9", "amd64", "belongs to Kubernetes")]
    [InlineData("mirror.test/kube-apiserver:v1.99.0", "amd64", "belongs to Kubernetes")]
    public async Task Plan_ImageDoesNotSuit_IsRefused(string name, string architecture, string why)
    {
        _bench.Images.Images.AddRange(Image(name, 2, architecture), Image("shop:1"));

        var e = await Assert.ThrowsAsync<InvalidInputException>(() => PlanAsync([name]));

        Assert.Equal("add", e.Errors[0].Field);
        Assert.Contains(why, e.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Plan_ClusterHasNoPackageOfItsOwn_NeedsNone()
    {
        _bench.Cluster.Spec = _bench.Cluster.Spec with { PackageId = Guid.Empty };
        _bench.Images.Images.Add(Image("shop:1"));

        Assert.Null((await PlanAsync(["shop:1"])).NeededPackageId());
    }

    [Fact]
    public async Task Plan_ArchiveAlsoHasAnImageOfThePackage_IsRefused()
    {
        var system = Samples.Package().Manifest.Images[^1];
        _bench.Images.Images.AddRange(Image("shop:1"), Image(system));

        Assert.Contains(
            system,
            (await Assert.ThrowsAsync<InvalidInputException>(() => PlanAsync(["shop:1"]))).Message,
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("bitnami/etcd:3")]
    [InlineData("registry.k8s.io/ingress-nginx/controller:v1")]
    public async Task Plan_NameOnlyResemblesASystemImage_LoadsItIntoAllNodes(string name)
    {
        _bench.Images.Images.Add(Image(name));

        var plan = await PlanAsync([name]);

        Assert.Equal([Image(name)], plan.Spec.Images!);
        Assert.Equal(plan.Spec.Members, Assert.Single(plan.Stages).Hosts.Select(h => h.Member));
    }

    [Fact]
    public async Task Plan_ArchiveAlsoHasANewerLatest_ReplacesItAndSaysSo()
    {
        _bench.Cluster.Spec = _bench.Cluster.Spec with { Images = [Image("shop:1"), Image("shop")] };
        _bench.Images.Images.AddRange(Image("shop:2", 2), Image("shop", 2), Image("shop:1"), Image("shop"));

        var plan = await PlanAsync(["shop:2"]);

        Assert.Equal([Image("shop:1"), Image("shop:2", 2), Image("shop", 2)], plan.Spec.Images!);
        Assert.StartsWith("This replaces docker.io/library/shop:latest.", plan.Warning!.English, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("v1.24.17", true)]
    [InlineData("v1.25.16", false)]
    public void Pins_KubeletIgnoresThem_AreAWarning(string version, bool warns)
    {
        var spec = Samples.Spec(version) with { Images = [Image("shop:1")] };

        Assert.Equal(warns, Core.Runtime.ImagePins.WhyUnsafe(spec) is not null);
    }

    [Fact]
    public async Task Plan_RemovesAnImageThatALaterPackageHas_ImportsThatOneAgain()
    {
        var name = Samples.Package().Manifest.Images[^1];
        _bench.Cluster.Spec = _bench.Cluster.Spec with { Images = [Image(name)] };

        var plan = await PlanAsync([], name);

        Assert.Null(plan.Spec.Images);
        Assert.Equal(["load-images", "send-package", "import-images", "delete-staged-files"], plan.Stages.Select(s => s.Step));
    }

    [Fact]
    public void AddAndRebuild_ClusterWithImages_LoadThemBeforeTheJoin()
    {
        var spec = Samples.Spec() with { Images = [Image("shop:1")] };
        var input = new PlanInput(Samples.ClusterId, spec, Samples.Package());

        Plan[] plans =
        [
            AddNodesPlan.Build(input, [.. spec.Members.SkipLast(1)]),
            RebuildNodePlan.Build(input, spec.Members[^1], null, new()),
        ];

        Assert.All(plans, p =>
            Assert.Equal(["load-images", "join-worker"], p.Stages.Select(s => s.Step).Where(s => s is "load-images" or "join-worker"))
        );
    }

    [Fact]
    public async Task AddNodes_PanelHasTheArchives_FailsIfTheImagesCannotBeLoaded()
    {
        _bench.Cluster.Spec = _bench.Cluster.Spec with { Images = [Image("shop:1")] };
        _bench.Images.Images.Add(Image("shop:1"));

        var plan = await _bench.PlanAsync(AddWorker);

        Assert.False(plan.Stages.Single(s => s.Step == "load-images").Optional);
    }

    [Fact]
    public async Task AddNodes_PanelLacksAnArchive_NeedsThatRiskAccepted()
    {
        _bench.Cluster.Spec = _bench.Cluster.Spec with { Images = [Image("shop:1"), Image("cart:1", 2)] };
        _bench.Images.Images.Add(Image("cart:1", 2));

        var risk = Assert.Single((await Assert.ThrowsAsync<ConflictException>(() => _bench.PlanAsync(AddWorker))).Risks);
        var plan = await _bench.PlanAsync(AddWorker with { Accepted = [risk.Name] });

        Assert.Equal("missing-images", risk.Name);
        Assert.Contains(" h6 could not start from them: docker.io/library/shop:1. ", risk.What.English, StringComparison.Ordinal);
        Assert.True(plan.Stages.Single(s => s.Step == "load-images").Optional);
    }

    [Fact]
    public async Task Plan_RemovesAnImageThatWorkloadsUse_NamesThemInARisk()
    {
        _bench.Cluster.Spec = _bench.Cluster.Spec with { Images = [Image("shop:1"), Image("spare:1", 2)] };
        _bench.Etcd = "Deployment/shop/web   busybox shop:1\nCronJob/shop/bill  docker.io/library/shop:1\nPod/a/b  shop:10\n";

        var risk = Assert.Single((await Assert.ThrowsAsync<ConflictException>(() => PlanAsync([], "shop:1"))).Risks);

        Assert.EndsWith(": Deployment/shop/web, CronJob/shop/bill.", risk.What.English, StringComparison.Ordinal);
        Assert.Single((await PlanAsync([], "spare:1")).Spec.Images!);
        Assert.Single(
            (await _bench.PlanAsync(new ChangeImages(Samples.ClusterId, [], ["shop:1"]) { Accepted = [risk.Name] })).Spec.Images!
        );
    }

    private Task<Plan> PlanAsync(string[] add, params string[] remove) =>
        _bench.PlanAsync(new ChangeImages(Samples.ClusterId, add, remove));
}

using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Plans;

namespace ClusterPanel.Core.Tests.Changes;

public sealed class DataLossesTests
{
    private static readonly Guid Id = Samples.ClusterId;
    private static readonly Guid Master = Samples.HostId(1);
    private static readonly Guid Worker = Samples.HostId(4);

    private static readonly PodPlacement Placement = new([], [], [], [])
    {
        LocalClaims = [On("PersistentVolumeClaim", "data", "h4"), On("PersistentVolumeClaim", "logs", "h1")],
        WithEmptyDir = [On("Deployment", "cache", "h1", "h4"), On("Pod", "shell", "h4")],
    };

    private readonly ClusterChangeBench _bench = new();

    public DataLossesTests() => _bench.Api.Placement = Placement;

    [Theory]
    [InlineData("removal", "local-volumes empty-dir")]
    [InlineData("forced removal", "local-volumes empty-dir")]
    [InlineData("removal while off", "local-volumes")]
    [InlineData("removal of another node", "")]
    [InlineData("replacement", "local-volumes empty-dir")]
    [InlineData("rebuild", "empty-dir")]
    [InlineData("rebuild while not Ready", "")]
    [InlineData("maintenance", "empty-dir")]
    [InlineData("maintenance without a drain", "")]
    public async Task Change_OfNodesWithData_StartsOnlyWithItsLossesAccepted(string kind, string risks)
    {
        var change = Arrange(kind);
        var names = risks.Split(' ', StringSplitOptions.RemoveEmptyEntries);

        var preview = await _bench.PreviewAsync(change);

        Assert.Equal(names, preview.Risks.Select(r => r.Name));
        foreach (var open in names)
        {
            var refusal = await Assert.ThrowsAsync<ConflictException>(() =>
                StartAsync(change with { Accepted = [.. names.Except([open])] })
            );
            Assert.Equal(open, Assert.Single(refusal.Risks).Name);
            Assert.Contains(
                $"--accept {open} on the command line, or with \"accept\": [\"{open}\"]",
                refusal.Message,
                StringComparison.Ordinal
            );
        }

        Assert.Empty(_bench.Store.Plans);
        await StartAsync(change with { Accepted = names });
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task UpgradeOrRuntimeChange_DrainsSeveralNodes_HasOneRisk(bool isUpgrade)
    {
        var input = Samples.Input();
        var spec = input.Spec;
        var plan = isUpgrade
            ? UpgradeClusterPlan.Build(
                Id,
                spec,
                [Samples.OtherPackage("v1.21.2")],
                [.. spec.ControlPlane],
                [.. spec.Workers],
                new(1, 1),
                new()
            )
            : ChangeRuntimePlan.Build(input, [.. spec.Workers], new(1, 1), new());

        var risks = await DataLosses.FindAsync(new ChangeRuntime(Id), plan, () => Task.FromResult(Placement));

        Assert.Equal("empty-dir", Assert.Single(risks).Name);
    }

    [Fact]
    public async Task Removal_OfOneNode_NamesOnlyItsClaimsAndWorkloads()
    {
        var risks = (await _bench.PreviewAsync(Arrange("removal"))).Risks;

        Assert.EndsWith("leaves: shop/data (h4).", risks[0].What.English, StringComparison.Ordinal);
        Assert.Contains("of Deployment shop/cache, Pod shop/shell.", risks[1].What.English, StringComparison.Ordinal);
        Assert.Equal(1, _bench.Api.PlacementReads);
    }

    [Fact]
    public async Task Removal_PodsCannotBeRead_NeedsBothAcceptances()
    {
        _bench.Api.Placement = null;

        var refusal = await Assert.ThrowsAsync<ConflictException>(() => StartAsync(Arrange("removal of another node")));

        Assert.Equal(["local-volumes", "empty-dir"], refusal.Risks.Select(r => r.Name));
        Assert.Contains("No master lists the pods.", refusal.Message, StringComparison.Ordinal);
    }

    private static PlacedWorkload On(string kind, string name, params string[] nodes) => new(kind, "shop", name, nodes);

    private async Task StartAsync(ClusterChange change) => await _bench.StartAsync(change, (await _bench.PreviewAsync(change)).Hash);

    private ClusterChange Arrange(string kind)
    {
        if (kind == "removal while off")
        {
            _bench.SwitchOff("h4");
        }

        if (kind == "rebuild while not Ready")
        {
            _bench.Api.NotReady.Add("h4");
        }

        return kind switch
        {
            "removal" => new RemoveNodes(Id, [], [Worker], [], new()),
            "forced removal" => new RemoveNodes(Id, [], [Worker], [], new(Force: true)),
            "removal while off" => new RemoveNodes(Id, [], [Worker], [Worker], new()),
            "removal of another node" => new RemoveNodes(Id, [], [Samples.HostId(5)], [], new()),
            "replacement" => new ReplaceMaster(Id, Master, Samples.HostId(6), false, new()),
            "rebuild" or "rebuild while not Ready" => new RebuildNode(Id, Worker, new()),
            "maintenance" => new MaintainNodes(Id, [Master, Worker], new(new(), null, new(false))),
            _ => new MaintainNodes(Id, [Worker], new(null, null, new(false))),
        };
    }
}

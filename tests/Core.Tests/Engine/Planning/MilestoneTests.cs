using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Tests.Engine;

/// <summary>Plans over several states of the cluster, such as an upgrade over several minor versions.</summary>
public sealed class MilestoneTests
{
    private static readonly ClusterSpec Between = Samples.Spec("v1.19.1") with { PackageId = Guid.NewGuid() };

    private readonly RunnerBench _bench = new();
    private readonly List<string> _versions = [];

    [Fact]
    public void RunAsync_PartSucceeds_StoresItsStateBeforeTheNextPartStarts()
    {
        var reached = -1;
        _bench.Milestones = [new(2, Between)];

        _bench
            .Stage("first", 1, 1, Note)
            .Stage("second", 1, 1, Note)
            .Stage("third", 1, 1, (context, stop) =>
            {
                reached = _bench.Store.Reached.Count;
                return Note(context, stop);
            })
            .Run();

        Assert.Equal(["first v1.19.1", "second v1.19.1", "third v1.20.2"], _versions);
        Assert.Equal(1, reached);
        Assert.Equal((Between, null), Assert.Single(_bench.Store.Reached));
        Assert.Equal(DeploymentStatus.Succeeded, _bench.Store.Outcome);
    }

    [Fact]
    public void RunAsync_PartFails_KeepsTheEarlierState()
    {
        _bench.Milestones = [new(1, Between)];

        _bench
            .Stage("first", 1, 1, (context, _) => throw new CommandFailedException(context.Target.HostName, "Upgrade", 1, ["no"]))
            .Stage("second", 1, 1, Note)
            .Run();

        Assert.Empty(_bench.Store.Reached);
        Assert.Equal(DeploymentStatus.Failed, _bench.Store.Outcome);
    }

    [Fact]
    public void RunAsync_ResumedAfterAMilestone_NeitherStoresItAgainNorNeedsItsPackage()
    {
        _bench.Milestones = [new(1, Between)];
        _bench.Clusters.Clusters[0].Spec = Between;
        _bench.Seed("sends", 1, StepStatus.Succeeded);

        _bench.Stage("sends", 1, 1, Note).Stage("second", 1, 1, Note).Run();

        Assert.Equal(["second v1.20.2"], _versions);
        Assert.Empty(_bench.Store.Reached);
        Assert.Equal(DeploymentStatus.Succeeded, _bench.Store.Outcome);
    }

    [Fact]
    public void RunAsync_PackageOfAPartIsGone_FailsBeforeAnythingStarts()
    {
        _bench.Milestones = [new(1, Between)];

        _bench.Stage("sends", 1, 1, Note).Stage("second", 1, 1, Note).Run();

        Assert.Empty(_versions);
        Assert.Contains("no longer registered", _bench.Store.Reason, StringComparison.Ordinal);
    }

    private Task Note(StepContext context, CancellationToken _)
    {
        _versions.Add($"{_bench.Events[^1].Split(' ')[0]} {context.Spec.Version}");
        return Task.CompletedTask;
    }
}

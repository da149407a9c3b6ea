using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Plans;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Tests.Engine;

public sealed class RecordKeeperTests
{
    private static readonly ClusterSpec Before = Samples.Spec() with { HasKeptMasters = true, EncryptsSecrets = true };

    public static TheoryData<int> Seeds => [.. Enumerable.Range(1, 40)];

    // A kind of change is its stages and its spec, so these are random: every step of the panel, with members and settings that differ.
    [Theory]
    [MemberData(nameof(Seeds))]
    public void Record_ChangeStoppedBeforeItsFirstChangingStep_IsAsItWas(int seed)
    {
        var random = new Random(seed);
        var stages = Samples.Stages().ToArray();
        random.Shuffle(stages);
        var preparing = stages.Where(s => AllSteps.Catalog.ImpactOf(s) == StepImpact.Prepares).Take(random.Next(4)).ToList();
        var after = Samples.Spec(Samples.NewVersion, random.Next(4), random.Next(4)) with { Patches = [], Files = [] };
        var plan = new Plan("", [.. preparing.Union(stages.Take(5)).Select(s => s with { WithPrevious = false, UndoneBy = null })], after);
        var stopAt = random.Next(-1, preparing.Count);

        var cluster = Run(plan, stopAt < 0 ? null : preparing[stopAt].Key);

        Assert.Equal((Before, ClusterStatus.Ready, (Guid?)null), (cluster.Spec, cluster.Status, cluster.NeededPackageId));
    }

    [Theory]
    [InlineData("claim-new-hosts", true)]
    [InlineData("stop-for-restore", true)]
    [InlineData("build-master", false)]
    public void Record_RestoreOntoAnotherHostIsStopped_HasTheBackupsSettingsOnlyOnceTheControlPlaneIsGone(string stage, bool encrypts)
    {
        var added = Samples.Member(4, NodeRole.ControlPlane) with { HostId = Samples.HostId(6) };
        var then = Samples.Spec() with { Members = [added] };
        var nodes = new RestoredNodes { Added = [added], Stopped = [.. Before.ControlPlane] };
        var backup = new Backup(Guid.NewGuid(), Samples.ClusterId, "blue", default);

        var cluster = Run(RestorePlan.Build(new(Samples.ClusterId, then, Samples.Package()), Before, backup, then, nodes), stage);

        Assert.Equal((encrypts, 6), (cluster.Spec.EncryptsSecrets, cluster.Spec.Members.Count));
    }

    [Theory]
    [InlineData(DeploymentKind.RepairNodes, false)]
    [InlineData(DeploymentKind.RebuildNode, false)]
    [InlineData(DeploymentKind.UpgradeCluster, true)]
    public void Record_DeploymentWithAKeptEditIsStopped_HasItOnlyInAnUpgrade(DeploymentKind kind, bool isStored)
    {
        var sending = Samples.Stages().First(s => Plan.SendsPackage([s])) with { Key = "sends", WithPrevious = false, After = null };
        var changing = Samples.Stages().First(s => s.Effect == StageEffect.Drains) with { WithPrevious = false, UndoneBy = null };
        var edited = Before with { Patches = [new("kubeletconfiguration", "maxPods: 50")] };

        var cluster = Run(new Plan("", [sending, changing], edited), changing.Key, kind);

        Assert.Equal(isStored, cluster.Spec.Patches is not null);
    }

    // Stops the deployment during a stage, or with null at once.
    private static Cluster Run(Plan plan, string? stage, DeploymentKind kind = DeploymentKind.Restore)
    {
        var bench = new RunnerBench { Spec = plan.Spec };
        var cluster = bench.Clusters.Clusters.Single();
        (cluster.Spec, cluster.Status) = (Before, ClusterStatus.Ready);
        bench.Store.Deployments[Samples.DeploymentId] = Deployment.Queued(cluster, kind, "ada", Samples.Now, Samples.DeploymentId);
        bench.StagesOf(plan, async (context, stop) =>
        {
            if (bench.Events[^1].StartsWith(stage + " ", StringComparison.Ordinal))
            {
                bench.Store.Ask(RequestKind.Cancel);
                await Task.Delay(TimeSpan.FromSeconds(3), context.Time, stop);
            }
        });
        if (stage is null)
        {
            bench.Store.Ask(RequestKind.Cancel);
        }

        bench.Run();
        Assert.Equal(DeploymentStatus.Canceled, bench.Store.Outcome);
        bench.Store.Reached.ForEach(reached => cluster.Reach(reached.Item1, reached.Item2));
        return cluster;
    }
}

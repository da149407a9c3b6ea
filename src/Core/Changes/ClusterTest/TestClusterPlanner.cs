using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Plans;

namespace ClusterPanel.Core.Changes;

internal sealed class TestClusterPlanner(RunningCluster running) : ChangePlanner<TestCluster>(DeploymentKind.TestCluster, "cluster.test")
{
    protected override async Task<Plan> PlanAsync(Cluster cluster, TestCluster change, CancellationToken cancellationToken)
    {
        cluster.ThrowUnlessReady();
        var state = await running.ReadStateAsync(cluster, cancellationToken);
        return TestClusterPlan.Build(new PlanInput(cluster.Id, cluster.Spec, null), state.RespondingMaster(cluster.Spec));
    }
}

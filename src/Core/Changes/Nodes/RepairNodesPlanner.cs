using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Plans;

namespace ClusterPanel.Core.Changes;

internal sealed class RepairNodesPlanner() : ChangePlanner<RepairNodes>(DeploymentKind.RepairNodes, "nodes.repair")
{
    // Uses the stored spec, because the API may be unavailable until the repair.
    protected override Task<Plan> PlanAsync(Cluster cluster, RepairNodes change, CancellationToken cancellationToken)
    {
        var nodes = cluster.Spec.Members.Where(m => change.HostIds.Contains(m.HostId)).ToList();
        return Task.FromResult(
            cluster.Status == ClusterStatus.Ready && nodes.Count > 0 && nodes.Count == change.HostIds.Distinct().Count()
                ? RepairNodesPlan.Build(new PlanInput(cluster.Id, cluster.Spec, null), nodes)
                : throw new InvalidInputException("hosts", ChangesMessages.NodesNotOfReadyCluster(cluster))
        );
    }
}

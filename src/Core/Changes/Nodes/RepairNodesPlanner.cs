using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Plans;

namespace ClusterPanel.Core.Changes;

internal sealed class RepairNodesPlanner(PlannerServices services) : ChangePlanner<RepairNodes>(DeploymentKind.RepairNodes, "nodes.repair")
{
    // Uses the stored spec, because the API may be unavailable until the repair.
    protected override async Task<Plan> PlanAsync(Cluster cluster, RepairNodes change, CancellationToken cancellationToken)
    {
        var nodes = cluster.Spec.Members.Where(m => change.HostIds.Contains(m.HostId)).ToList();
        if (cluster.Status != ClusterStatus.Ready || nodes.Count == 0 || nodes.Count != change.HostIds.Distinct().Count())
        {
            throw new InvalidInputException("hosts", ChangesMessages.NodesNotOfReadyCluster(cluster));
        }

        var edits = await services.KeepEditsAsync(change, cluster.Spec, cluster.Spec.Members, cancellationToken);
        return RepairNodesPlan.Build(new PlanInput(cluster.Id, edits.Spec, null), nodes, edits) with { Warning = edits.Notice };
    }
}

using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Plans;

namespace ClusterPanel.Core.Changes;

internal sealed class CleanHostsPlanner() : ChangePlanner<CleanHosts>(DeploymentKind.CleanHosts, "hosts.clean")
{
    protected override Task<Plan> PlanAsync(Cluster cluster, CleanHosts change, CancellationToken cancellationToken)
    {
        cluster.ThrowIfIncomplete();
        var plan = ResetClusterPlan.BuildForLeft(cluster, change.HostIds);
        return Task.FromResult(
            plan.Members().Count() == change.HostIds.Distinct().Count()
            && change.HostIds.Count > 0
            && cluster.Spec.Members.All(m => !change.HostIds.Contains(m.HostId))
                ? plan
                : throw new InvalidInputException("hosts", ChangesMessages.HostsNotLeft(cluster))
        );
    }
}

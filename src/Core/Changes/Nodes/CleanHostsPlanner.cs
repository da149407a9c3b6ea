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
        var allHaveLeft = plan.Members().Count() == change.HostIds.Distinct().Count();
        var anyIsMember = cluster.Spec.Members.Any(m => change.HostIds.Contains(m.HostId));
        if (change.HostIds.Count == 0 || !allHaveLeft || anyIsMember)
        {
            throw new InvalidInputException("hosts", ChangesMessages.HostsNotLeft(cluster));
        }

        return Task.FromResult(plan);
    }
}

using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Plans;

namespace ClusterPanel.Core.Changes;

internal sealed class ResetClusterPlanner() : ChangePlanner<ResetCluster>(DeploymentKind.ResetCluster, "cluster.reset")
{
    public override Message? Confirms => ChangesMessages.ResettingCluster;

    protected override Task<Plan> PlanAsync(Cluster cluster, ResetCluster change, CancellationToken cancellationToken)
    {
        if (cluster.Status == ClusterStatus.Removed)
        {
            throw new ConflictException(ChangesMessages.ClusterAlreadyReset(cluster));
        }

        var plan = ResetClusterPlan.Build(cluster, change.LeaveOut);
        if (plan.Stages.Count == 0)
        {
            throw new InvalidInputException("leaveOut", ChangesMessages.AllHostsSkipped);
        }

        return Task.FromResult(plan);
    }
}

using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Plans;

namespace ClusterPanel.Core.Changes;

internal sealed class ResetClusterPlanner(PlannerServices services)
    : ChangePlanner<ResetCluster>(DeploymentKind.ResetCluster, "cluster.reset")
{
    public override Message? Confirms => ChangesMessages.ResettingCluster;

    protected override async Task<Plan> PlanAsync(Cluster cluster, ResetCluster change, CancellationToken cancellationToken)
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

        if (cluster.IsIncomplete || cluster.Spec.IsSimulator)
        {
            return plan;
        }

        if (await IsDownAsync(cluster, cancellationToken))
        {
            return plan with { Warning = BackupChangeMessages.ResetWithoutBackup };
        }

        try
        {
            var record = await CaughtUpRecord.ReadAsync(services, cluster, change, DeploymentKind.BackUp, cancellationToken);
            var backup = await BackUpClusterPlanner.BuildAsync(
                services,
                cluster.With(record.Spec),
                change,
                BackupOrigin.BeforeReset,
                change.LeaveOut,
                cancellationToken
            );
            return plan with { Stages = [.. backup.Stages, .. plan.Stages] };
        }
        catch (ConflictException e)
        {
            var risk = BackupBeforeChange.Risk(e.Reason);
            AcceptedRisks.Require([risk], change);
            return plan with { Warning = risk.What };
        }
    }

    // An API server answers from its cache for a while after etcd has lost its quorum.
    private async Task<bool> IsDownAsync(Cluster cluster, CancellationToken cancellationToken)
    {
        try
        {
            return await services.Running.FindStateAsync(cluster, cancellationToken) is null
                || BackUpClusterPlanner.WithQuorum(cluster.Spec, await services.Health.GlanceAtEtcdAsync(cluster.Spec, cancellationToken))
                    is null;
        }
        catch (ConflictException)
        {
            return true;
        }
    }
}

using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;

namespace ClusterPanel.Core.Changes;

/// <summary>A planner that needs only the cluster, whose spec has caught up with the nodes.</summary>
/// <typeparam name="TChange">Type of the request.</typeparam>
/// <param name="kind">The kind of deployment.</param>
/// <param name="action">Name of the action in the audit log.</param>
internal abstract class ChangePlanner<TChange>(DeploymentKind kind, string action) : RecordPlanner<TChange>(kind, action)
    where TChange : ClusterChange
{
    protected sealed override async Task<Plan> PlanAsync(
        Cluster cluster,
        TChange change,
        CaughtUpRecord record,
        CancellationToken cancellationToken
    )
    {
        // A request that suits the stored record can conflict with what is newer, such as an address that a new member has.
        if (record.Spec != record.Recorded)
        {
            await ValidateAsync(cluster, change, cancellationToken);
        }

        return await PlanAsync(cluster, change, cancellationToken);
    }

    protected abstract Task<Plan> PlanAsync(Cluster cluster, TChange change, CancellationToken cancellationToken);
}

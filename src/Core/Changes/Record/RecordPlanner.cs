using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;

namespace ClusterPanel.Core.Changes;

/// <summary>A planner that needs to know how the nodes differ from the record. Others derive from <see cref="ChangePlanner{T}"/>.</summary>
/// <typeparam name="TChange">Type of the request.</typeparam>
/// <param name="kind">The kind of deployment.</param>
/// <param name="action">Name of the action in the audit log.</param>
internal abstract class RecordPlanner<TChange>(DeploymentKind kind, string action) : ChangePlanner
    where TChange : ClusterChange
{
    public sealed override DeploymentKind Kind => kind;

    public sealed override string Action => action;

    public sealed override Task ValidateAsync(Cluster cluster, ClusterChange change, CancellationToken cancellationToken) =>
        ValidateAsync(cluster, (TChange)change, cancellationToken);

    public sealed override Task<Plan> PlanAsync(
        Cluster cluster,
        ClusterChange change,
        CaughtUpRecord record,
        CancellationToken cancellationToken
    ) => PlanAsync(cluster, (TChange)change, record, cancellationToken);

    /// <summary>For checks that need the panel's hosts or packages, or the version that the cluster runs.</summary>
    protected virtual Task ValidateAsync(Cluster cluster, TChange change, CancellationToken cancellationToken)
    {
        Validate(cluster, change);
        return Task.CompletedTask;
    }

    protected virtual void Validate(Cluster cluster, TChange change) { }

    protected abstract Task<Plan> PlanAsync(Cluster cluster, TChange change, CaughtUpRecord record, CancellationToken cancellationToken);
}

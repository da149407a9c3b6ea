using ClusterPanel.Core.Access;
using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;

namespace ClusterPanel.Core.Changes;

/// <summary>
/// Queues deployments, for users and for <see cref="Actor.Panel"/>. A panel process starts to run them within two seconds. Callers have
/// checked the actor's role, and that a user has seen the plan.
/// </summary>
public sealed class QueueingService(IDeploymentStore store, TimeProvider time)
{
    /// <summary>Stores a new cluster, and the deployment that creates it.</summary>
    /// <exception cref="ConflictException">Another cluster has its name, or one of its hosts.</exception>
    internal async Task<Deployment> CreateAsync(
        Actor actor,
        Guid clusterId,
        Plan plan,
        BackupSchedule? schedule,
        Guid? id,
        CancellationToken cancellationToken
    )
    {
        var cluster = new Cluster
        {
            Id = clusterId,
            Name = plan.Spec.Name,
            Spec = plan.Spec,
            Status = ClusterStatus.Creating,
            NeededPackageId = plan.Spec.PackageId,
            CreatedAt = time.GetUtcNow(),
        };
        var deployment = Deployment.Queued(cluster, CreateClusterPlanner.Kind, actor.Name, cluster.CreatedAt, id);
        await store.CreateClusterAsync(
            cluster,
            deployment,
            plan,
            schedule is null && plan.Spec.IsSimulator ? null : FirstSchedule.Of(cluster, schedule, actor, cluster.CreatedAt),
            Entry(actor, CreateClusterPlanner.Action, cluster, plan, null),
            cancellationToken
        );
        return deployment;
    }

    /// <summary>Stores a deployment of a cluster. The audit log gets the action, and the user's own command if the plan has one.</summary>
    /// <exception cref="ConflictException">
    /// The cluster has changed since it was read, another deployment is not finished, or the panel would supersede a stopped one.
    /// </exception>
    internal async Task<Deployment> ChangeAsync(
        Actor actor,
        Cluster cluster,
        DeploymentKind kind,
        Plan plan,
        string action,
        string? command,
        Guid? id,
        CancellationToken cancellationToken
    )
    {
        // Only users give up a stopped deployment. The preview has warned them.
        if (
            actor == Actor.Panel
            && kind.SupersedesStopped()
            && await store.FindCurrentAsync(cluster.Id, cancellationToken) is { IsHalfway: true } stopped
        )
        {
            throw new ConflictException(ChangesMessages.StoppedDeploymentReplaced(stopped.Kind, cluster));
        }

        var deployment = Deployment.Queued(cluster, kind, actor.Name, time.GetUtcNow(), id);
        await store.ChangeClusterAsync(deployment, plan, cluster, Entry(actor, action, cluster, plan, command), cancellationToken);
        return deployment;
    }

    private static AuditEntry Entry(Actor actor, string action, Cluster cluster, Plan plan, string? command) =>
        actor.Did(action, ChangesMessages.AuditedCluster(cluster), null, ChangesMessages.PlanStarted(plan, plan.Hash(), command));
}

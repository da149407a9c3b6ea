using ClusterPanel.Core.Access;
using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.Engine;

/// <summary>
/// The deployment store for services and pages. They create deployments, read them and send requests to them. Every write is durable when
/// the method returns.
/// </summary>
public interface IDeploymentStore
{
    /// <summary>Key of the stage that ends a test of the cluster.</summary>
    const string VerdictOfTest = "judge-tests";

    /// <summary>Stores a new cluster together with its first deployment, which is queued, and its schedule of backups.</summary>
    /// <exception cref="ConflictException">Another cluster has this name, or a host belongs to another cluster.</exception>
    Task CreateClusterAsync(
        Cluster cluster,
        Deployment deployment,
        Plan plan,
        FirstSchedule? backups,
        AuditEntry entry,
        CancellationToken cancellationToken
    );

    /// <summary>
    /// Stores a queued deployment that changes a cluster, together with the cluster's state until the deployment ends. New members belong
    /// to the cluster from now on.
    /// </summary>
    /// <param name="seen">The cluster from which the plan was computed.</param>
    /// <param name="entry">The audit entry.</param>
    /// <exception cref="ConflictException">
    /// The cluster has changed in the meantime, or another deployment of it is not finished.
    /// </exception>
    Task ChangeClusterAsync(Deployment deployment, Plan plan, Cluster seen, AuditEntry entry, CancellationToken cancellationToken);

    /// <summary>The <see cref="Deployment.Current"/> deployment of a cluster, or null.</summary>
    Task<Deployment?> FindCurrentAsync(Guid clusterId, CancellationToken cancellationToken);

    /// <summary>
    /// The newest test of a cluster that has succeeded or failed, or the later remedy that has repeated it. Otherwise null.
    /// </summary>
    Task<Deployment?> FindLastTestAsync(Guid clusterId, CancellationToken cancellationToken);

    /// <summary>Deployments of one cluster or of all clusters, newest first. Of the daily tests, only those that have failed.</summary>
    Task<IReadOnlyList<Deployment>> ListAsync(Guid? clusterId, int take, CancellationToken cancellationToken);

    /// <summary>The number of deployments by cluster and status, where it is not 0.</summary>
    Task<IReadOnlyDictionary<(Guid ClusterId, DeploymentStatus Status), int>> CountAsync(CancellationToken cancellationToken);

    /// <summary>The deployment with this ID, or null.</summary>
    Task<Deployment?> FindAsync(Guid id, CancellationToken cancellationToken);

    /// <summary>The plan of a deployment.</summary>
    /// <exception cref="KeyNotFoundException">The deployment does not exist.</exception>
    Task<Plan> ReadPlanAsync(Guid id, CancellationToken cancellationToken);

    /// <summary>All attempts of a deployment, oldest first.</summary>
    Task<IReadOnlyList<Attempt>> ListAttemptsAsync(Guid id, CancellationToken cancellationToken);

    /// <summary>Queues a stopped deployment again, together with the new requests. Deletes earlier requests to stop it.</summary>
    /// <exception cref="ConflictException">
    /// The deployment runs or has succeeded, or another deployment of its cluster is not finished.
    /// </exception>
    Task RequeueAsync(Guid id, IReadOnlyList<DeploymentRequest> requests, AuditEntry entry, CancellationToken cancellationToken);

    /// <summary>The deployments that have not <see cref="Deployment.HasEnded">ended</see>, oldest first.</summary>
    Task<IReadOnlyList<Deployment>> ListContinuingAsync(CancellationToken cancellationToken);

    /// <summary>The deployments that wait for an approval or their maintenance window, oldest first.</summary>
    Task<IReadOnlyList<Deployment>> ListWaitingAsync(CancellationToken cancellationToken);

    /// <summary>Stops the waiting deployments whose clusters have changed since they were planned.</summary>
    Task StopOutdatedAsync(CancellationToken cancellationToken);

    /// <summary>
    /// Ends the wait of a deployment: queues it, or stops it. Also stops it if the cluster has changed since it was planned. Does nothing
    /// if it no longer waits, or while another deployment of its cluster is not finished.
    /// </summary>
    /// <param name="id">ID of the deployment.</param>
    /// <param name="stopped">Why the deployment stops, as a sentence, or null to queue it.</param>
    Task EndWaitAsync(Guid id, Message? stopped, CancellationToken cancellationToken);

    /// <summary>Stores what a deployment still waits for. Does nothing if it no longer waits.</summary>
    Task ExplainWaitAsync(Guid id, Message reason, CancellationToken cancellationToken);

    /// <summary>Stores requests for a deployment. The lease holder reads them within seconds. False if the deployment has ended.</summary>
    Task<bool> TryRequestAsync(Guid id, IReadOnlyList<DeploymentRequest> requests, AuditEntry entry, CancellationToken cancellationToken);

    /// <summary>The current requests for a deployment, oldest first.</summary>
    Task<IReadOnlyList<DeploymentRequest>> ListRequestsAsync(Guid id, CancellationToken cancellationToken);
}

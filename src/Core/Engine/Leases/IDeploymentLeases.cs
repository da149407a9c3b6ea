using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.Engine;

/// <summary>
/// The deployment store for the process that runs a deployment. It claims deployments, and stores attempts and results under its <see
/// cref="Lease"/>. Each write checks in its own transaction that the lease is still the cluster's newest, and is durable when the method
/// returns.
/// </summary>
public interface IDeploymentLeases
{
    /// <summary>
    /// Claims a queued deployment, or one whose holder stopped renewing its lease. Uses one conditional update, judged by the database's
    /// clock. There is no other way to claim work. Sets the deployment to Running, with a higher token than ever before.
    /// </summary>
    /// <returns>The lease, or null if there is nothing to claim.</returns>
    Task<Lease?> ClaimAsync(string owner, CancellationToken cancellationToken);

    /// <summary>Claims a deployment like <see cref="ClaimAsync"/>, but only for one cluster.</summary>
    Task<Lease?> ClaimOfClusterAsync(string owner, Guid clusterId, CancellationToken cancellationToken);

    /// <summary>Renews a lease. False if another process holds it.</summary>
    Task<bool> RenewAsync(Lease lease, CancellationToken cancellationToken);

    /// <summary>Releases a lease without a result at an orderly shutdown, so that another process can continue at once.</summary>
    Task ReleaseAsync(Lease lease, CancellationToken cancellationToken);

    /// <summary>Stores a new attempt before its work starts.</summary>
    /// <exception cref="LeaseLostException">Another process holds the lease. Nothing was written.</exception>
    Task AddAttemptAsync(Lease lease, Attempt attempt, CancellationToken cancellationToken);

    /// <summary>Stores an attempt's activity, status, end and failure.</summary>
    /// <exception cref="LeaseLostException">Another process holds the lease. Nothing was written.</exception>
    Task UpdateAttemptAsync(Lease lease, Attempt attempt, CancellationToken cancellationToken);

    /// <summary>Stores that the deployment begins to change its cluster (<see cref="Cluster.Begin"/>).</summary>
    /// <exception cref="ConflictException">A new member or the package has become unavailable while the deployment was stopped.</exception>
    /// <exception cref="LeaseLostException">Another process holds the lease. Nothing was written.</exception>
    Task BeginAsync(Lease lease, ClusterSpec spec, Guid? neededPackageId, CancellationToken cancellationToken);

    /// <summary>Stores a state that the cluster has reached while the deployment continues.</summary>
    /// <param name="spec">The cluster's current spec.</param>
    /// <param name="neededPackageId">ID of the package that the deployment sends to hosts next, or null.</param>
    /// <exception cref="LeaseLostException">Another process holds the lease. Nothing was written.</exception>
    Task ReachAsync(Lease lease, ClusterSpec spec, Guid? neededPackageId, CancellationToken cancellationToken);

    /// <summary>Stores that the change of the cluster is complete, although the deployment does not succeed.</summary>
    /// <exception cref="LeaseLostException">Another process holds the lease. Nothing was written.</exception>
    Task CompleteAsync(Lease lease, ClusterSpec spec, CancellationToken cancellationToken);

    /// <summary>Stores any result except success, or that the deployment waits, and ends the lease.</summary>
    /// <exception cref="LeaseLostException">Another process holds the lease. Nothing was written.</exception>
    Task FinishAsync(Lease lease, DeploymentStatus status, Message? reason, CancellationToken cancellationToken);

    /// <summary>
    /// Stores the success of a deployment and the cluster's new spec, and ends the lease. Hosts that are not in the spec can join other
    /// clusters.
    /// </summary>
    /// <exception cref="LeaseLostException">Another process holds the lease. Nothing was written.</exception>
    Task SucceedAsync(Lease lease, ClusterSpec spec, Message? reason, CancellationToken cancellationToken);
}

namespace ClusterPanel.Core.Engine;

/// <summary>The right of one panel process to change one cluster for one deployment.</summary>
/// <param name="ClusterId">ID of the cluster.</param>
/// <param name="DeploymentId">ID of the deployment.</param>
/// <param name="Owner">The process that holds the lease, see <see cref="PanelIdentity"/>.</param>
/// <param name="Token">Fencing token, higher than all previous ones of the cluster.</param>
public sealed record Lease(Guid ClusterId, Guid DeploymentId, string Owner, long Token)
{
    /// <summary>How long a lease lasts without renewal, by the database's clock. Other processes can claim it afterwards.</summary>
    public static readonly TimeSpan Duration = TimeSpan.FromSeconds(20);

    /// <summary>The holder stops its work this long after the start of its last successful renewal, by its own monotonic clock.</summary>
    public static readonly TimeSpan StopAfter = TimeSpan.FromSeconds(15);

    /// <summary>How often the holder renews.</summary>
    public static readonly TimeSpan RenewEvery = TimeSpan.FromSeconds(4);
}

using ClusterPanel.Core.Access;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Pki;

namespace ClusterPanel.Core.Engine;

/// <summary>Stores clusters.</summary>
public interface IClusterStore
{
    /// <summary>All clusters, sorted by name.</summary>
    Task<IReadOnlyList<Cluster>> ListAsync(CancellationToken cancellationToken);

    /// <summary>The <see cref="Cluster.Version"/> of each cluster, by its ID. This is much cheaper than the clusters.</summary>
    Task<IReadOnlyDictionary<Guid, int>> ListVersionsAsync(CancellationToken cancellationToken);

    /// <summary>The cluster with this ID, or null.</summary>
    Task<Cluster?> FindAsync(Guid id, CancellationToken cancellationToken);

    /// <summary>Adds a cluster that no deployment creates, as an adoption or a backup describes it.</summary>
    /// <exception cref="ConflictException">Another cluster has its name, or one of its hosts.</exception>
    Task AddAsync(Cluster cluster, AdminKubeconfig kubeconfig, AuditEntry entry, CancellationToken cancellationToken);

    /// <summary>The decrypted credentials of the cluster's administrator. Null until kubeadm init has succeeded.</summary>
    /// <exception cref="ConflictException">An earlier version of the panel has stored a kubeconfig that cannot be used.</exception>
    Task<AdminKubeconfig?> OpenKubeconfigAsync(Guid id, CancellationToken cancellationToken);

    /// <summary>
    /// Differs each time after the credentials of the cluster's administrator were stored. Null if there are none. Unlike <see
    /// cref="OpenKubeconfigAsync"/>, it neither decrypts nor verifies them.
    /// </summary>
    Task<string?> FindKubeconfigVersionAsync(Guid id, CancellationToken cancellationToken);

    /// <summary>Stores the credentials of the cluster's administrator, encrypted.</summary>
    Task SaveKubeconfigAsync(Guid id, AdminKubeconfig kubeconfig, CancellationToken cancellationToken);

    /// <summary>Deletes the credentials of the cluster's administrator.</summary>
    Task DropKubeconfigAsync(Guid id, CancellationToken cancellationToken);

    /// <summary>A hash that is equal in all processes of this panel, and that nobody can compute without the master key.</summary>
    Task<byte[]> FingerprintAsync(byte[] content, CancellationToken cancellationToken);

    /// <summary>The decrypted content of a <see cref="ClusterSecret"/>. Null if no queued plan of the cluster has had it.</summary>
    Task<byte[]?> OpenSecretAsync(Guid id, string secretId, CancellationToken cancellationToken);

    /// <summary>Stores the encrypted record of a host's original state until the host leaves the cluster.</summary>
    /// <param name="id">ID of the cluster.</param>
    /// <param name="hostId">ID of the host.</param>
    /// <param name="machine">The host's machine ID. A reinstalled host gets a new one and a second record.</param>
    Task SaveHostRecordAsync(Guid id, Guid hostId, string machine, ReadOnlyMemory<byte> record, CancellationToken cancellationToken);

    /// <summary>The decrypted record for this machine ID, or null.</summary>
    Task<byte[]?> OpenHostRecordAsync(Guid id, Guid hostId, string machine, CancellationToken cancellationToken);

    /// <summary>True if there is a record of the host, whatever its machine ID.</summary>
    Task<bool> IsRecordedAsync(Guid id, Guid hostId, CancellationToken cancellationToken);

    /// <summary>Deletes the records of a host whose original state is restored.</summary>
    Task DropHostRecordAsync(Guid id, Guid hostId, CancellationToken cancellationToken);

    /// <summary>Removes a host and its records from the list of hosts that left without being cleaned.</summary>
    /// <exception cref="ConflictException">A deployment of the cluster is not finished.</exception>
    Task GiveUpHostAsync(Guid id, Guid hostId, AuditEntry entry, CancellationToken cancellationToken);

    /// <summary>Switches the daily test on or off. It leaves <see cref="Cluster.Version"/>, so that no plan becomes outdated.</summary>
    Task SetDailyTestAsync(Guid id, bool enabled, AuditEntry entry, CancellationToken cancellationToken);

    /// <summary>Deletes a cluster with its deployments and logs. Its hosts can join other clusters.</summary>
    /// <exception cref="ConflictException">A deployment of the cluster is not finished.</exception>
    Task DeleteAsync(Guid id, AuditEntry entry, CancellationToken cancellationToken);
}

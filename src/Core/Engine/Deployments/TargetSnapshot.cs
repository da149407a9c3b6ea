namespace ClusterPanel.Core.Engine;

/// <summary>The panel's encrypted record of the target's original state.</summary>
public sealed class TargetSnapshot(IClusterStore store, Guid clusterId, Guid hostId, CancellationToken cancellationToken)
{
    /// <summary>True if there is a record, whatever the host's machine ID.</summary>
    public Task<bool> ExistsAsync() => store.IsRecordedAsync(clusterId, hostId, cancellationToken);

    /// <summary>The record for this machine ID, or null.</summary>
    public Task<byte[]?> OpenAsync(string machine) => store.OpenHostRecordAsync(clusterId, hostId, machine, cancellationToken);

    /// <summary>Stores the record for this machine ID.</summary>
    public Task SaveAsync(string machine, ReadOnlyMemory<byte> record) =>
        store.SaveHostRecordAsync(clusterId, hostId, machine, record, cancellationToken);

    /// <summary>Deletes all records of the host, whose original state is restored.</summary>
    public Task DropAsync() => store.DropHostRecordAsync(clusterId, hostId, cancellationToken);
}

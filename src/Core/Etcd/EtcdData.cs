using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.Etcd;

/// <summary>How recent the data of a master's etcd is.</summary>
/// <param name="CommitIndex">
/// Index of the last entry in raft's log that the member knows to be committed. Null if the member does not respond and did not log the
/// index at its last start.
/// </param>
/// <remarks>
/// Sources: etcd's maintenance API (<c>StatusResponse.raftIndex</c>), and restartNode in etcdserver/raft.go, which logs the index.
/// </remarks>
public sealed record EtcdData(ClusterMember Master, long? CommitIndex)
{
    /// <summary>ID of the etcd cluster that the member belongs to. 0 if the member does not respond.</summary>
    public ulong ClusterId { get; init; }
}

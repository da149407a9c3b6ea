namespace ClusterPanel.Core.Etcd;

/// <summary>A member of etcd and its own status.</summary>
/// <param name="Leader">True for the leader.</param>
/// <param name="Learner">True if the member has no vote yet.</param>
/// <param name="SizeBytes">Size of its database, or null if it does not respond.</param>
/// <param name="Version">Version of etcd. Empty if the member does not respond.</param>
public sealed record EtcdMemberState(EtcdMember Member, bool Leader, bool Learner, long? SizeBytes, string Version)
{
    /// <summary>The used part of the database, or null if the member does not respond. Defragmentation frees the rest.</summary>
    public long? InUseBytes { get; init; }

    /// <summary>The maximum size of the database. Null if the member does not respond or has no limit.</summary>
    public long? QuotaBytes { get; init; }
}

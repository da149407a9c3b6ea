using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.Plans;

/// <summary>What a restore does with each node. Members that are in no list do not respond, and stay as they are.</summary>
public sealed record RestoredNodes
{
    /// <summary>Nodes that the backup knows as they are now. They keep their files, and their pods keep running.</summary>
    public IReadOnlyList<ClusterMember> Kept { get; init; } = [];

    /// <summary>Responding nodes that are cleaned. Those that are members afterwards join again.</summary>
    public IReadOnlyList<ClusterMember> Cleaned { get; init; } = [];

    /// <summary>The nodes of <see cref="Cleaned"/> that can take the package before they are cleaned.</summary>
    public IReadOnlyList<ClusterMember> WithRoom { get; init; } = [];

    /// <summary>Hosts that were no members.</summary>
    public IReadOnlyList<ClusterMember> Added { get; init; } = [];

    /// <summary>Masters that may run a control plane.</summary>
    public IReadOnlyList<ClusterMember> Stopped { get; init; } = [];

    /// <summary>Nodes that bear the mark of another panel.</summary>
    public IReadOnlyList<ClusterMember> Foreign { get; init; } = [];

    /// <summary>A master whose etcd has the quorum, for the backup that undoes the restore. Null if there is none.</summary>
    public ClusterMember? WithQuorum { get; init; }

    /// <summary>The names that a built master's certificate gets besides those of the settings.</summary>
    public IReadOnlyList<string> ServerNames { get; init; } = [];

    /// <summary>True if etcd's present data must outlast the cleaning of its hosts, which is due now or may follow.</summary>
    public bool KeepsDataApart => WithQuorum is null || Stopped.Intersect(Cleaned).Any();

    /// <summary>The namespaces in which Pod Security allows privileged pods before the restore.</summary>
    public IReadOnlyList<string> PrivilegedNamespaces { get; init; } = [];
}

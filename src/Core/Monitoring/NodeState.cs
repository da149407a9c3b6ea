using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Monitoring;

/// <summary>A node, as the cluster's API reports it.</summary>
/// <param name="Name">Name of the node.</param>
/// <param name="Role">Its role, according to its labels.</param>
/// <param name="Ready">The Ready condition, or null if it is unknown.</param>
/// <param name="Version">Version of its kubelet.</param>
/// <param name="Since">When the Ready condition last changed.</param>
/// <param name="Schedulable">False if the node is cordoned.</param>
public sealed record NodeState(
    string Name,
    NodeRole Role,
    bool? Ready,
    string Version,
    string Address,
    DateTimeOffset? Since,
    bool Schedulable
)
{
    /// <summary>The node's roles in kubectl's list of nodes, such as <c>control-plane,master</c>, or <c>&lt;none&gt;</c>.</summary>
    public string Roles { get; init; } = "<none>";

    /// <summary>The message of its Ready condition while that is not true, without secrets. Otherwise empty.</summary>
    public string WhyNotReady { get; init; } = "";

    /// <summary>True if its kubelet reports containerd as its runtime.</summary>
    public bool UsesContainerd { get; init; }

    /// <summary>True if a taint keeps ordinary pods away.</summary>
    public bool RepelsPods { get; init; }

    /// <summary>The node's conditions other than Ready.</summary>
    public NodeTroubles Troubles { get; init; }

    /// <summary>True if its kubelet is known to be older than a version.</summary>
    public bool IsOlderThan(KubernetesVersion version) => KubernetesVersion.TryParse(Version, out var own) && own < version;
}

namespace ClusterPanel.Core.Edits;

/// <summary>Something that differs from what kubeadm writes from a cluster's settings. It contains no secret.</summary>
/// <param name="Id">The name by which users revert it or accept its loss. Another value has another name.</param>
/// <param name="Target">A target of patches, one of kubeadm's ConfigMaps, <c>manifests</c>, <c>kubelet.service</c> or <c>file</c>.</param>
/// <param name="Field">The flag, field or file. Empty if the whole object is deleted.</param>
/// <param name="Text">All of it in one line.</param>
public sealed record HandEdit(string Id, string Target, string Field, Message Text)
{
    /// <summary>The value from the settings, or null if they have none.</summary>
    public string? Expected { get; init; }

    /// <summary>The present value, or null if it is removed.</summary>
    public string? Actual { get; init; }

    /// <summary>Names of the nodes that have it. Empty for an object in the cluster.</summary>
    public IReadOnlyList<string> Nodes { get; init; } = [];

    /// <summary>Why it cannot become a setting, or null if it can.</summary>
    public Message? WhyNotKept { get; init; }

    /// <summary>False for encryption keys that stored data may need, kubelet's unit, and a deleted manifest of etcd.</summary>
    public bool CanRevert { get; init; } = true;
}

namespace ClusterPanel.Core.Clusters;

/// <summary>A patch for an object that kubeadm writes.</summary>
/// <param name="Target">kubeadm's name of the object, such as <c>kube-apiserver</c> or <c>kubeletconfiguration</c>.</param>
/// <param name="Text">The patch as YAML or JSON.</param>
public sealed record KubeadmPatch(string Target, string Text)
{
    /// <summary>How the text changes the object.</summary>
    public PatchType Type { get; init; }

    /// <summary>Names of the nodes that get it. Null for all, also for those that join later.</summary>
    public IReadOnlyList<string>? Nodes { get; init; }

    /// <summary>True if a node gets it.</summary>
    public bool AppliesTo(ClusterMember node) => Nodes?.Contains(node.NodeName) != false;
}

using ClusterPanel.Core.Kubeadm;

namespace ClusterPanel.Core.Steps;

/// <summary>The arguments of the steps for kube-proxy and CoreDNS.</summary>
/// <param name="Name">The add-on.</param>
public sealed record KubeadmAddOnChange(string Name)
{
    /// <summary>The objects to replace, as patches name them.</summary>
    public IReadOnlyList<string> Targets { get; init; } = [];

    /// <summary>What the settings have added to kubeadm's configuration, or null.</summary>
    public string? Before { get; init; }

    /// <summary>True if the pods must come up.</summary>
    public bool Waits { get; init; }

    /// <summary>True in an upgrade, also a stopped one. Its kubeadm alone decides whether the image changes.</summary>
    public bool IsUpgrade { get; init; }

    internal KubeadmAddOn AddOn => KubeadmAddOn.All.Single(a => a.Name == Name);
}

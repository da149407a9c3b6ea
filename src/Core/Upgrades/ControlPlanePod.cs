using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Upgrades;

/// <summary>A static pod of a master.</summary>
/// <param name="Component">Name of the component, such as <c>kube-apiserver</c>.</param>
/// <param name="Manifest">The image in its manifest, or "none".</param>
/// <param name="Image">The image of its pod, as the cluster's API reports it, or "none".</param>
/// <param name="Ready">True if its container is ready.</param>
internal sealed record ControlPlanePod(string Component, string Manifest, string Image, bool Ready)
{
    /// <summary>True if it runs with its manifest, and in this version of Kubernetes. etcd has versions of its own.</summary>
    public bool Runs(KubernetesVersion version) =>
        Ready && Image == Manifest && (Component == "etcd" || Image.EndsWith($":{version}", StringComparison.Ordinal));

    /// <summary>The pod's state in words, for messages.</summary>
    public Message Describe() => UpgradesMessages.PodState(Component, Manifest, Image, Ready);
}

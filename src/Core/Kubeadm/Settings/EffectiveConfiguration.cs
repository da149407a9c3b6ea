using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.Kubeadm;

/// <summary>All that a cluster's settings add to the generated configuration of kubeadm.</summary>
internal static class EffectiveConfiguration
{
    /// <summary>The documents, in the form of <see cref="OwnConfiguration.Text"/>. Null if there are none.</summary>
    public static string? Of(ClusterSpec spec) => spec.KubeadmConfiguration;
}

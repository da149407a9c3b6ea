namespace ClusterPanel.Core.Pki;

// Databases contain the names, so they never change.
/// <summary>A ClusterRole that every Kubernetes has for people.</summary>
public enum KubernetesRole
{
    /// <summary><c>cluster-admin</c>: everything.</summary>
    ClusterAdmin,

    /// <summary><c>edit</c>: changes workloads and reads Secrets in all namespaces, but neither roles nor nodes.</summary>
    Edit,

    /// <summary><c>view</c>: reads most objects in all namespaces, but no Secrets.</summary>
    View,
}

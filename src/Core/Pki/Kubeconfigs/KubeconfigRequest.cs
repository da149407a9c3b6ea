namespace ClusterPanel.Core.Pki;

/// <summary>The personal kubeconfig that somebody asks for.</summary>
/// <param name="Role">Its role. Null is the role of a Viewer's grant, and otherwise the strongest that suits the namespaces.</param>
/// <param name="Days">Its lifetime. It ends with the cluster's CA at the latest.</param>
/// <param name="Server">The address of the API in its current context, or null for the first.</param>
/// <param name="Namespaces">Where the role applies. Null is the namespaces of a Viewer's grant, and otherwise all.</param>
public sealed record KubeconfigRequest(
    KubernetesRole? Role = null,
    int Days = PersonalKubeconfig.DefaultDays,
    string? Server = null,
    IReadOnlyList<string>? Namespaces = null
);

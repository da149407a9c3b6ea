namespace ClusterPanel.Core.Pki;

/// <summary>Lets an account fetch kubeconfigs for some namespaces of a cluster, although it is only a Viewer.</summary>
/// <param name="ClusterId">ID of the cluster.</param>
/// <param name="UserId">ID of the account.</param>
/// <param name="Role">The strongest role of its kubeconfigs: view or edit.</param>
/// <param name="Namespaces">Names of the namespaces, sorted.</param>
public sealed record NamespaceGrant(Guid ClusterId, string UserId, KubernetesRole Role, IReadOnlyList<string> Namespaces)
{
    /// <summary>Name of the account.</summary>
    public string UserName { get; init; } = "";

    /// <summary>True if the grant allows a role in these namespaces. Null stands for all namespaces.</summary>
    public bool Covers(KubernetesRole role, IReadOnlyList<string>? namespaces) =>
        (role == Role || role == KubernetesRole.View) && namespaces?.All(Namespaces.Contains) == true;
}

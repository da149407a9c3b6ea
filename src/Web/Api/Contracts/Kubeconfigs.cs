using ClusterPanel.Core.Pki;

namespace ClusterPanel.Web.Api.Contracts;

/// <summary>A personal kubeconfig for the caller.</summary>
/// <param name="Role">cluster-admin, edit or view. Default: that of a Viewer's grant, edit with namespaces, else cluster-admin.</param>
/// <param name="Days">Its lifetime. Default: 30.</param>
/// <param name="Server">The API server's address in its current context. Default: the first master's.</param>
/// <param name="Namespaces">Where the role applies. Default: the namespaces of a Viewer's grant, else all.</param>
internal sealed record KubeconfigBody(string? Role, int? Days, string? Server, IReadOnlyList<string>? Namespaces);

/// <summary>A role in some namespaces of a cluster.</summary>
/// <param name="Role">view or edit. Default: view.</param>
/// <param name="Namespaces">Names of existing namespaces.</param>
/// <param name="EnforceBaseline">True to let the namespaces enforce Pod Security's level baseline, which edit needs.</param>
internal sealed record GrantBody(string? Role, IReadOnlyList<string>? Namespaces, bool? EnforceBaseline);

/// <summary>What an account can fetch kubeconfigs for.</summary>
/// <param name="Account">Name of the account.</param>
/// <param name="Role">view or edit.</param>
/// <param name="Namespaces">Where the role applies.</param>
internal sealed record GrantAnswer(string Account, string Role, IReadOnlyList<string> Namespaces)
{
    public static GrantAnswer Of(NamespaceGrant grant) => new(grant.UserName, PersonalKubeconfig.NameOf(grant.Role), grant.Namespaces);
}

/// <summary>A personal kubeconfig.</summary>
/// <param name="Id">ID.</param>
/// <param name="User">Name of its account.</param>
/// <param name="Subject">The user as Kubernetes and its audit log know it.</param>
/// <param name="Role">cluster-admin, edit or view.</param>
/// <param name="Namespaces">Where the role applies, or null for all namespaces.</param>
/// <param name="CreatedAt">When it was issued.</param>
/// <param name="ExpiresAt">When it expires.</param>
/// <param name="RevokedAt">When it was revoked, or null.</param>
/// <param name="Pending">True if it is revoked, but the cluster has not yet confirmed that it has lost its rights.</param>
/// <param name="Kubeconfig">The file. Only the answer that issues it has it.</param>
internal sealed record KubeconfigAnswer(
    Guid Id,
    string User,
    string Subject,
    string Role,
    IReadOnlyList<string>? Namespaces,
    DateTimeOffset CreatedAt,
    DateTimeOffset ExpiresAt,
    DateTimeOffset? RevokedAt,
    bool Pending,
    string? Kubeconfig
)
{
    public static KubeconfigAnswer Of(PersonalKubeconfig k) =>
        new(
            k.Id,
            k.UserName,
            k.Subject,
            PersonalKubeconfig.NameOf(k.Role),
            k.Namespaces,
            k.CreatedAt,
            k.ExpiresAt,
            k.RevokedAt,
            k is { RevokedAt: not null, UnboundAt: null },
            null
        );

    /// <summary>Does not contain the file.</summary>
    public override string ToString() => nameof(KubeconfigAnswer);
}

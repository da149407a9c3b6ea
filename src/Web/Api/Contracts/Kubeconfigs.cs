using ClusterPanel.Core.Pki;

namespace ClusterPanel.Web.Api.Contracts;

/// <summary>A personal kubeconfig for the caller.</summary>
/// <param name="Role">cluster-admin, edit or view. Default: cluster-admin.</param>
/// <param name="Days">Its lifetime. Default: 30.</param>
/// <param name="Server">The API server's address in its current context. Default: the first master's.</param>
internal sealed record KubeconfigBody(string? Role, int? Days, string? Server);

/// <summary>A personal kubeconfig.</summary>
/// <param name="Id">ID.</param>
/// <param name="User">Name of its account.</param>
/// <param name="Subject">The user as Kubernetes and its audit log know it.</param>
/// <param name="Role">cluster-admin, edit or view.</param>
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
            k.CreatedAt,
            k.ExpiresAt,
            k.RevokedAt,
            k is { RevokedAt: not null, UnboundAt: null },
            null
        );

    /// <summary>Does not contain the file.</summary>
    public override string ToString() => nameof(KubeconfigAnswer);
}

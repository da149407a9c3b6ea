using System.Text.Json;

namespace ClusterPanel.Core.Pki;

/// <summary>
/// What the panel knows about one person's kubeconfig. It keeps no key. Kubernetes cannot revoke a certificate, so each has no group, but a
/// subject and a ClusterRoleBinding of its own. Without that binding, it has no rights.
/// </summary>
public sealed record PersonalKubeconfig
{
    /// <summary>The label of the bindings. Its value is the kubeconfig's ID.</summary>
    public const string Label = "clusterpanel-kubeconfig";

    /// <summary>The lifetime unless the person chooses another.</summary>
    public const int DefaultDays = 30;

    /// <summary>The longest lifetime.</summary>
    public const int MaxDays = 3650;

    /// <summary>ID of the kubeconfig.</summary>
    public Guid Id { get; init; } = Guid.NewGuid();

    /// <summary>ID of the cluster.</summary>
    public required Guid ClusterId { get; init; }

    /// <summary>ID of the account, which may no longer exist.</summary>
    public required string UserId { get; init; }

    /// <summary>Name of the account.</summary>
    public required string UserName { get; init; }

    /// <summary>The kubeconfig's rights in the cluster.</summary>
    public required KubernetesRole Role { get; init; }

    /// <summary>When it was issued.</summary>
    public DateTimeOffset CreatedAt { get; init; }

    /// <summary>When its certificate expires.</summary>
    public DateTimeOffset ExpiresAt { get; init; }

    /// <summary>When it was revoked, or null.</summary>
    public DateTimeOffset? RevokedAt { get; init; }

    /// <summary>When the cluster has confirmed that its binding is gone, or null.</summary>
    public DateTimeOffset? UnboundAt { get; init; }

    /// <summary>The user as Kubernetes and its audit log know it. The prefix keeps an account from naming a user of the system.</summary>
    public string Subject => $"clusterpanel:{UserName}:{Id.ToString("N")[..12]}";

    /// <summary>The kubeconfig's ClusterRoleBinding, as JSON.</summary>
    public string Binding()
    {
        const string Group = "rbac.authorization.k8s.io";
        return JsonSerializer.Serialize(
            new
            {
                apiVersion = $"{Group}/v1",
                kind = "ClusterRoleBinding",
                metadata = new { name = $"{Label}-{Id}", labels = new Dictionary<string, Guid> { [Label] = Id } },
                roleRef = new
                {
                    apiGroup = Group,
                    kind = "ClusterRole",
                    name = NameOf(Role),
                },
                subjects = new[]
                {
                    new
                    {
                        apiGroup = Group,
                        kind = "User",
                        name = Subject,
                    },
                },
            }
        );
    }

    /// <summary>True if it is neither revoked nor expired.</summary>
    public bool IsValid(DateTimeOffset now) => RevokedAt is null && now < ExpiresAt;

    /// <summary>Kubernetes' name of a role.</summary>
    public static string NameOf(KubernetesRole role) => JsonNamingPolicy.KebabCaseLower.ConvertName(role.ToString());
}

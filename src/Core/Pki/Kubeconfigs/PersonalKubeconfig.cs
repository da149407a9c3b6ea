using System.Text.Json;
using System.Text.RegularExpressions;

namespace ClusterPanel.Core.Pki;

/// <summary>
/// What the panel knows about one person's kubeconfig. It keeps no key. Kubernetes cannot revoke a certificate, so each has no group, but a
/// subject and bindings of its own. Without them, it has no rights.
/// </summary>
public sealed partial record PersonalKubeconfig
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

    /// <summary>The namespaces in which it has its role, or null for all.</summary>
    public IReadOnlyList<string>? Namespaces { get; init; }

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

    /// <summary>The kubeconfig's ClusterRoleBinding, or its RoleBinding in each of its namespaces.</summary>
    public IEnumerable<(string? Namespace, string Json)> Bindings() =>
        from space in (Namespaces ?? []).DefaultIfEmpty()
        select (
            space,
            RoleBindings.Json($"{Label}-{Id}", space, NameOf(Role), new(BindingSubject.User, Subject), new() { [Label] = $"{Id}" })
        );

    /// <summary>True for the subject of any personal kubeconfig, also of one that the panel does not know.</summary>
    public static bool IsSubject(BindingSubject subject) => subject.Kind == BindingSubject.User && SubjectPattern().IsMatch(subject.Name);

    /// <summary>True if it is neither revoked nor expired.</summary>
    public bool IsValid(DateTimeOffset now) => RevokedAt is null && now < ExpiresAt;

    /// <summary>Kubernetes' name of a role.</summary>
    public static string NameOf(KubernetesRole role) => JsonNamingPolicy.KebabCaseLower.ConvertName(role.ToString());

    [GeneratedRegex(@"^clusterpanel:.*:[0-9a-f]{12}\z", RegexOptions.CultureInvariant)]
    private static partial Regex SubjectPattern();
}

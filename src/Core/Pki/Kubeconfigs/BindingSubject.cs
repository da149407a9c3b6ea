namespace ClusterPanel.Core.Pki;

/// <summary>Whom a RoleBinding or ClusterRoleBinding gives its role.</summary>
/// <param name="Kind">User, Group or ServiceAccount.</param>
public sealed record BindingSubject(string Kind, string Name)
{
    /// <summary>The kind that a certificate's common name is.</summary>
    public const string User = "User";

    /// <summary>The kind that a certificate's organization is.</summary>
    public const string Group = "Group";
}

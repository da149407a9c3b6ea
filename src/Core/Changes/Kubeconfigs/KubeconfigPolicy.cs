using ClusterPanel.Core.Access;

namespace ClusterPanel.Core.Changes;

/// <summary>Who gets the kubeconfig of <c>kubernetes-admin</c>, which cannot be revoked.</summary>
/// <param name="AdminRole">The role that it needs.</param>
public sealed record KubeconfigPolicy(Role AdminRole);

namespace ClusterPanel.Core.Pki;

/// <summary>A kubeconfig that kubeadm stores in <c>/etc/kubernetes</c> on masters.</summary>
/// <param name="File">Name of the file, for example <c>admin.conf</c>.</param>
/// <param name="User">The user: common name of the client certificate.</param>
/// <param name="Organization">
/// Organization in the client certificate, which Kubernetes uses as the user's group. Null if there is none.
/// </param>
/// <param name="Server">URL of the API server.</param>
public sealed record KubeconfigProfile(string File, string User, string? Organization, string Server);

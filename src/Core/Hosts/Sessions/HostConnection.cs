namespace ClusterPanel.Core.Hosts;

/// <summary>How the panel reaches a host, as a user enters it.</summary>
/// <param name="Address">IP address or DNS name.</param>
/// <param name="Port">SSH port.</param>
/// <param name="User">SSH user, or null for the credential's.</param>
/// <param name="CredentialId">ID of the credential for logging in.</param>
/// <param name="BastionId">ID of the host through which the panel reaches this one, or null.</param>
public sealed record HostConnection(string Address, int Port, string? User, Guid CredentialId, Guid? BastionId = null);

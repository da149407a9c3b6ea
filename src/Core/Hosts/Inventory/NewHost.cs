namespace ClusterPanel.Core.Hosts;

/// <summary>A new host, as a user enters it.</summary>
/// <param name="Name">Name in the inventory.</param>
/// <param name="Address">IP address or DNS name.</param>
/// <param name="Port">SSH port.</param>
/// <param name="User">SSH user, or null for the credential's.</param>
/// <param name="BastionId">ID of the host through which the panel reaches this one, or null.</param>
public sealed record NewHost(string Name, string Address, int Port = 22, string? User = null, Guid? BastionId = null);

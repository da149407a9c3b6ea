namespace ClusterPanel.Core.ClusterFiles;

/// <summary>A <see cref="FileChange"/> as its user has seen it.</summary>
/// <param name="DeploymentId">The ID that its deployment gets. The database takes it once, from any number of panels and attempts.</param>
public sealed record ApprovedChange(string Key, Message Title, string Difference, Guid DeploymentId);

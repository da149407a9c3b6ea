namespace ClusterPanel.Core.Backups;

/// <summary>Says that the file of a backup is not on its target, is unreadable, or has another size.</summary>
/// <param name="Since">When the panel has noticed that.</param>
/// <param name="VerifiedAt">When the backup was verified, or null. It counts again if the file returns.</param>
public sealed record MissingFile(DateTimeOffset Since, DateTimeOffset? VerifiedAt);

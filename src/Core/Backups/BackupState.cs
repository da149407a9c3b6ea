namespace ClusterPanel.Core.Backups;

/// <summary>What health and metrics know about the backups of a cluster.</summary>
/// <param name="VerifiedAt">When a backup was last verified, or null.</param>
/// <param name="Failure">The last backup that has failed or was stopped since, or null.</param>
public sealed record BackupState(BackupSchedule Schedule, DateTimeOffset? VerifiedAt, (Guid Id, Message? Reason)? Failure)
{
    // A backup waits for another deployment of its cluster.
    private static readonly TimeSpan Grace = TimeSpan.FromHours(2);

    /// <summary>When a change of settings has last stored the cluster's Secrets in another way, or null.</summary>
    public DateTimeOffset? SecretsRewrittenAt { get; init; }

    /// <summary>True if a scheduled backup should have started long ago.</summary>
    public bool IsOverdue(DateTimeOffset now) => now - Schedule.DueAt > Grace;
}

using ClusterPanel.Core.Backups;

namespace ClusterPanel.Web.Api.Contracts;

/// <summary>A backup of a cluster, or of the panel.</summary>
/// <param name="Id">ID. It is also that of the deployment that made it.</param>
/// <param name="ClusterId">The cluster, which may no longer exist. Null for the panel.</param>
/// <param name="Name">Name of the cluster.</param>
/// <param name="Origin">Why it was made.</param>
/// <param name="TakenAt">The moment whose state it has.</param>
/// <param name="Version">The cluster's version of Kubernetes. Null for the panel.</param>
/// <param name="TargetId">The target that has the file.</param>
/// <param name="File">Name of the file.</param>
/// <param name="Size">Its size in bytes.</param>
/// <param name="VerifiedAt">When the stored file was read back and restored, or null. Null while the file is missing.</param>
/// <param name="Objects">The number of objects in that restore, by resource.</param>
/// <param name="KeyFingerprint">The fingerprint of the recovery key that opens it. Only in lists.</param>
/// <param name="MissingSince">Since when the panel does not find the file on its target, or null.</param>
internal sealed record BackupAnswer(
    Guid Id,
    Guid? ClusterId,
    string Name,
    BackupOrigin Origin,
    DateTimeOffset TakenAt,
    string? Version,
    Guid TargetId,
    string File,
    long Size,
    DateTimeOffset? VerifiedAt,
    IReadOnlyDictionary<string, int> Objects,
    string? KeyFingerprint,
    DateTimeOffset? MissingSince
)
{
    public static BackupAnswer Of(Backup b) =>
        new(
            b.Id,
            b.ClusterId == Backup.OfPanel ? null : b.ClusterId,
            b.Name,
            b.Origin.ToContract(),
            b.TakenAt,
            b.Version?.ToString(),
            b.TargetId,
            b.FileName,
            b.Size ?? 0,
            b.VerifiedAt,
            b.Objects,
            b.KeyFingerprint,
            b.Missing?.Since
        );
}

/// <summary>Why a backup was made.</summary>
internal enum BackupOrigin
{
    Requested,
    Scheduled,
    BeforeUpgrade,
    BeforeRestore,
    Imported,
    BeforeTakeOver,
    BeforeExtension,
    BeforeReset,
}

/// <summary>A file on a target that is to become one of the panel's backups.</summary>
/// <param name="File">Name of the file.</param>
/// <param name="RecoveryKey">The key that it was made with.</param>
/// <param name="TargetId">The target. Default: the panel's disk.</param>
/// <param name="CredentialId">The login of the cluster's hosts, if the panel does not have them yet.</param>
internal sealed record ImportBody(string? File, string? RecoveryKey, Guid? TargetId, Guid? CredentialId)
{
    /// <summary>Does not contain the key.</summary>
    public override string ToString() => nameof(ImportBody);
}

/// <summary>The recovery key.</summary>
/// <param name="RecoveryKey">The key. Save it away from the panel's server.</param>
internal sealed record RecoveryKeyAnswer(string RecoveryKey)
{
    /// <summary>Does not contain the key.</summary>
    public override string ToString() => nameof(RecoveryKeyAnswer);
}

/// <summary>The recovery key of new backups.</summary>
/// <param name="Fingerprint">Tells it from other keys. Null until the panel has needed one.</param>
/// <param name="Since">Since when the panel has it, if that is known.</param>
/// <param name="Saved">True if an administrator has confirmed having saved it. Until then, it can be shown.</param>
internal sealed record RecoveryKeyFacts(string? Fingerprint, DateTimeOffset? Since, bool Saved);

/// <summary>What would be lost with the node on which the panel runs.</summary>
/// <param name="Node">That node. Null if the panel runs on no node of the cluster.</param>
/// <param name="Paths">The backups, the master key and the package. Keep a copy of them on another computer.</param>
internal sealed record PanelNodeAnswer(string? Node, IReadOnlyList<string> Paths);

/// <summary>Your copy of a recovery key.</summary>
/// <param name="RecoveryKey">The key.</param>
internal sealed record RecoveryKeyBody(string? RecoveryKey)
{
    /// <summary>Does not contain the key.</summary>
    public override string ToString() => nameof(RecoveryKeyBody);
}

/// <summary>What a copy of a recovery key is good for.</summary>
/// <param name="Fingerprint">Its fingerprint.</param>
/// <param name="Current">True if the panel encrypts new backups with it.</param>
/// <param name="Opens">How many of the existing backups it opens.</param>
/// <param name="Backups">How many backups the panel has.</param>
internal sealed record RecoveryKeyTest(string Fingerprint, bool Current, int Opens, int Backups);

/// <summary>When backups are made, where to, and how long they are kept. An omitted field stays.</summary>
/// <param name="Cron">Minute, hour, day, month and weekday, as for cron. Empty for no schedule.</param>
/// <param name="TimeZone">Its IANA time zone.</param>
/// <param name="TargetId">The target of all new backups.</param>
/// <param name="KeepCount">How many of the newest verified backups are kept, and of how many days the last one.</param>
/// <param name="KeepDays">After how many days a backup is deleted, unless it is the last verified one.</param>
internal sealed record ScheduleBody(string? Cron, string? TimeZone, Guid? TargetId, int? KeepCount, int? KeepDays);

/// <summary>When backups are made, where to, and how long they are kept.</summary>
/// <param name="Cron">The cron expression, or null.</param>
/// <param name="TimeZone">Its IANA time zone.</param>
/// <param name="TargetId">The target of all new backups.</param>
/// <param name="KeepCount">How many of the newest verified backups are kept, and of how many days the last one.</param>
/// <param name="KeepDays">After how many days a backup is deleted, unless it is the last verified one.</param>
/// <param name="DueAt">When the next backup is to start, or null.</param>
/// <param name="Problem">Why the last one did not start, or why that of the panel failed. Otherwise null.</param>
internal sealed record ScheduleAnswer(
    string? Cron,
    string TimeZone,
    Guid TargetId,
    int KeepCount,
    int KeepDays,
    DateTimeOffset? DueAt,
    string? Problem
)
{
    public static ScheduleAnswer Of(BackupSchedule s) =>
        new(s.Cron, s.TimeZone, s.TargetId, s.KeepCount, s.KeepDays, s.DueAt, s.Problem?.English);
}

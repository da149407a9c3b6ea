namespace ClusterPanel.Core.Backups;

// Databases and API clients contain the names, so they never change.
/// <summary>Why a backup was made.</summary>
public enum BackupOrigin
{
    /// <summary>A user asked for the backup.</summary>
    Requested,

    /// <summary>The backup's schedule was due.</summary>
    Scheduled,

    /// <summary>An upgrade began with it.</summary>
    BeforeUpgrade,

    /// <summary>A restore began with it, and it undoes that restore.</summary>
    BeforeRestore,

    /// <summary>An administrator gave the panel its file, which never expires.</summary>
    Imported,

    /// <summary>The take-over of an adopted cluster began with it.</summary>
    BeforeTakeOver,

    /// <summary>An extension of the CAs began with it.</summary>
    BeforeExtension,

    /// <summary>A reset began with it.</summary>
    BeforeReset,
}

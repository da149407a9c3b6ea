namespace ClusterPanel.Core.ClusterFiles;

// Databases contain the names, so they never change.
/// <summary>The state of an <see cref="Apply"/>.</summary>
public enum ApplyStatus
{
    /// <summary>The apply continues by itself.</summary>
    Running,

    /// <summary>The next change exceeds the approval, or cannot start.</summary>
    AwaitingApproval,

    /// <summary>A deployment has failed or was stopped. If it is resumed, the other changes follow.</summary>
    Stopped,

    /// <summary>All changes are complete.</summary>
    Succeeded,

    /// <summary>The remaining changes never run.</summary>
    Canceled,
}

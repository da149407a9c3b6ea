namespace ClusterPanel.Core.Backups;

// Databases contain the names, so they never change.
/// <summary>Whether anybody but the panel has the recovery key.</summary>
public enum RecoveryKeyState
{
    /// <summary>An administrator has confirmed having a copy. The panel no longer shows the key.</summary>
    Saved,

    /// <summary>The panel has made the key, and nobody has asked for it yet.</summary>
    Unseen,

    /// <summary>An administrator has seen the key, but has not confirmed having saved it.</summary>
    Shown,
}

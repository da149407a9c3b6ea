namespace ClusterPanel.Core.Backups;

/// <summary>What everybody may know about the recovery key.</summary>
/// <param name="Fingerprint">Its <see cref="RecoveryKey.Fingerprint"/>.</param>
/// <param name="Since">Since when the panel has it. Null if an earlier version has stored it.</param>
public sealed record RecoveryKeyFacts(string Fingerprint, DateTimeOffset? Since, RecoveryKeyState State)
{
    /// <summary>False while the key can be shown.</summary>
    public bool IsSaved => State == RecoveryKeyState.Saved;
}

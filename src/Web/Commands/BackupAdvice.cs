using ClusterPanel.Web.Api.Contracts;

namespace ClusterPanel.Web.Commands;

/// <summary>What the owner must keep away from the panel's server, so that backups outlast it.</summary>
internal static class BackupAdvice
{
    /// <summary>The steps that save the recovery key, or null if it is saved.</summary>
    public static async Task<string?> AboutKeyAsync(PanelClient api) =>
        await api.GetAsync<RecoveryKeyFacts>("/backups/recovery-key") is { Saved: true }
            ? null
            : """
                Nobody has saved the recovery key, which opens the backups if this server is lost. As an administrator:
                  1. Run "clusterpanel backups show-key", and store the key away from this server.
                  2. Run "clusterpanel backups confirm-key", and enter your copy.
                """;
}

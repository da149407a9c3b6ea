using ClusterPanel.Web.Api.Contracts;

namespace ClusterPanel.Web.Commands;

/// <summary>What the owner must keep away from the panel's server, so that backups outlast it.</summary>
internal static class BackupAdvice
{
    /// <summary>Ends a command that has brought a cluster to the panel.</summary>
    public static async Task SayAsync(PanelClient api, Guid clusterId)
    {
        if (await api.GetAsync<ScheduleAnswer>($"/clusters/{clusterId}/backups/schedule") is not { Cron: not null })
        {
            return;
        }

        if (await AboutKeyAsync(api) is { } unsaved)
        {
            Terminal.Say(unsaved);
        }

        if (await api.GetAsync<PanelNodeAnswer>($"/clusters/{clusterId}/backups/panel-node") is { Node: { } node, Paths: var paths })
        {
            Terminal.Say($"The panel runs on the node {node}. To outlast its loss, keep a current copy of these on another computer:");
            Terminal.Say(string.Join('\n', paths.Select(path => $"  {path}")));
        }
    }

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

using ClusterPanel.Core.Backups;
using Microsoft.Extensions.Hosting;

namespace ClusterPanel.Infrastructure.Backups;

/// <summary>Makes the panel's backup when a command ends, if it is due. Without a running panel, nothing else would.</summary>
internal sealed class BackupAfterCommand(IBackupStore store, PanelBackups backups, TimeProvider time) : IHostedService
{
    public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public async Task StopAsync(CancellationToken cancellationToken)
    {
        // The host's token allows 30 s for all services, and a cancellation would fail a command that has succeeded.
        var schedule = await store.GetScheduleAsync(Backup.OfPanel, CancellationToken.None);
        if (schedule.DueAt <= time.GetUtcNow())
        {
            await backups.RunAsync(schedule, CancellationToken.None);
        }
    }
}

using ClusterPanel.Core;
using ClusterPanel.Core.Backups;
using Microsoft.Extensions.Logging;

namespace ClusterPanel.Infrastructure.Backups;

/// <summary>Looks for the files of all backups when the panel starts, and every hour. It connects once to each target.</summary>
internal sealed class BackupFileCheck(BackupFiles files, TimeProvider time, ILogger<BackupFileCheck> logger)
    : PeriodicService(TimeSpan.FromHours(1), time)
{
    internal async Task CheckAsync(CancellationToken cancellationToken)
    {
        var elsewhere = (await files.ListAsync(null, cancellationToken)).Where(b => b.TargetId != BackupTarget.Disk.Id);
        foreach (var onTarget in elsewhere.GroupBy(b => b.TargetId))
        {
            try
            {
                await files.CheckAsync([.. onTarget], cancellationToken);
            }
            catch (ConflictException e)
            {
                LogFailure(e);
            }
        }
    }

    protected override Task RunOnceAsync(CancellationToken cancellationToken) => CheckAsync(cancellationToken);

    protected override void LogFailure(Exception e) => Log.FilesNotChecked(logger, e.Message);
}

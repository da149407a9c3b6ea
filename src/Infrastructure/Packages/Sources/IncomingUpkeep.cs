using Microsoft.Extensions.Logging;

namespace ClusterPanel.Infrastructure.Packages.Sources;

/// <summary>Deletes transfers that have received nothing for three days.</summary>
internal sealed class IncomingUpkeep(IncomingFolder folder, TimeProvider time, ILogger<IncomingUpkeep> logger)
    : PeriodicService(Interval, time)
{
    private static readonly TimeSpan Interval = TimeSpan.FromHours(1);
    private static readonly TimeSpan MaxIdleTime = TimeSpan.FromDays(3);

    public void Clean()
    {
        foreach (var old in folder.List().Where(p => folder.LastChange(p) < Time.GetUtcNow() - MaxIdleTime))
        {
            Log.LeftOver(logger, old.FileName, old.Received);
            folder.Delete(old.Id);
        }
    }

    protected override Task RunOnceAsync(CancellationToken cancellationToken) => Task.Run(Clean, cancellationToken);

    protected override void LogFailure(Exception e) => Log.NotCleaned(logger, e);
}

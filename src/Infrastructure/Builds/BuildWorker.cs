using ClusterPanel.Builder.Sources;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace ClusterPanel.Infrastructure.Builds;

/// <summary>Runs the builds that have not ended, also those of a stopped panel, and deletes old files.</summary>
internal sealed partial class BuildWorker(BuildFolder folder, BuildRun run, TimeProvider time, ILogger<BuildWorker> logger)
    : BackgroundService
{
    // How soon it takes over from another panel.
    private static readonly TimeSpan Interval = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan KeepBuilds = TimeSpan.FromDays(3);
    private static readonly TimeSpan KeepDownloads = TimeSpan.FromDays(60);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (!stoppingToken.IsCancellationRequested)
        {
            try
            {
                await WorkAsync(stoppingToken);
            }
            catch (Exception e) when (!stoppingToken.IsCancellationRequested)
            {
                LogFailed(logger, e);
            }

            using var timeout = new CancellationTokenSource(Interval, time);
            using var wait = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, stoppingToken);
            await Task.WhenAny(folder.Queued.ReadAsync(wait.Token).AsTask());
        }
    }

    private async Task WorkAsync(CancellationToken stoppingToken)
    {
        if (!Directory.Exists(folder.Root))
        {
            return;
        }

        using var held = await FileLock.TakeAsync(folder.Cache, stoppingToken);
        while (folder.List().FirstOrDefault(b => !b.HasEnded) is { } build)
        {
            await run.RunAsync(build, stoppingToken);
        }

        folder.DeleteOlder(time.GetUtcNow() - KeepBuilds, time.GetUtcNow() - KeepDownloads);
    }

    [LoggerMessage(1, LogLevel.Warning, "Could not work on the builds of packages; retrying.")]
    private static partial void LogFailed(ILogger logger, Exception e);
}

using System.Collections.Concurrent;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace ClusterPanel.Infrastructure.Packages.Sources;

/// <summary>Downloads requested packages in the background, and resumes the downloads of a stopped panel.</summary>
internal sealed class PackageDownloads(IncomingFolder folder, PackageDownload download, ILogger<PackageDownloads> logger)
    : BackgroundService
{
    private readonly ConcurrentDictionary<Guid, Task> _running = new();

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        foreach (var interrupted in folder.List().Where(p => p is { Address: not null, IsStopped: false }))
        {
            Begin(interrupted.Id, stoppingToken);
        }

        try
        {
            await foreach (var id in folder.Wanted.ReadAllAsync(stoppingToken))
            {
                Begin(id, stoppingToken);
            }
        }
        catch (OperationCanceledException)
        {
            await Task.WhenAll(_running.Values);
        }
    }

    // A second request for the same package does not start another download.
    private void Begin(Guid id, CancellationToken stoppingToken)
    {
        if (!_running.TryGetValue(id, out var running) || running.IsCompleted)
        {
            _running[id] = Task.Run(() => RunAsync(id, stoppingToken), CancellationToken.None);
        }
    }

    private async Task RunAsync(Guid id, CancellationToken stoppingToken)
    {
        try
        {
            await download.RunAsync(id, stoppingToken);
        }
        catch (OperationCanceledException) when (stoppingToken.IsCancellationRequested)
        {
            // The next start continues.
        }
        catch (Exception e)
        {
            Log.DownloadFailed(logger, id, e);
            if (folder.Find(id) is { } package)
            {
                folder.Stop(package, PackageFileMessages.InternalError, keepContent: true);
            }
        }
    }
}

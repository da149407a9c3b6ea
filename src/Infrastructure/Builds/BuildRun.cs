using ClusterPanel.Builder;
using ClusterPanel.Builder.Sources;
using ClusterPanel.Core;
using ClusterPanel.Core.Access;
using ClusterPanel.Core.Builds;
using ClusterPanel.Core.Packages;
using ClusterPanel.Infrastructure.Packages.Sources;
using ClusterPanel.Infrastructure.Secrets;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace ClusterPanel.Infrastructure.Builds;

/// <summary>Runs one build and registers its package. After a restart it begins again, and the cache has what was downloaded.</summary>
internal sealed partial class BuildRun(
    BuildFolder folder,
    IPackageSourceStore sources,
    IPackageStore packages,
    IPackageReader reader,
    IAuditStore audit,
    IOptions<PanelOptions> options,
    TimeProvider time,
    ILogger<BuildRun> logger
)
{
    private static readonly TimeSpan WatchInterval = TimeSpan.FromSeconds(0.5);

    public async Task RunAsync(Build build, CancellationToken stoppingToken)
    {
        var progress = new BuildProgress(build, time);
        try
        {
            // The package's folder already exists if the panel was stopped right before the end.
            if (!Directory.Exists(folder.PackageFolderOf(build.Id)))
            {
                Directory.Move(await WatchAsync(build.Id, progress, stoppingToken), folder.PackageFolderOf(build.Id));
            }

            var package = await RegisterAsync(build, stoppingToken);
            folder.Save(progress.Now with { Status = BuildStatus.Succeeded, PackageId = package.Id });
        }
        catch (Exception) when (!folder.Exists(build.Id))
        {
            folder.Delete(build.Id);
        }
        catch (Exception e) when (!stoppingToken.IsCancellationRequested)
        {
            var problem = Explain(e, build);
            folder.Save(progress.Now with { Status = BuildStatus.Failed, Problem = problem });
            await audit.AddAsync(build.By.Failed(BuildService.Action, build.Title, problem), stoppingToken);
        }
    }

    // Stores the progress of the work, and ends it when somebody cancels the build or the disk runs short.
    private async Task<string> WatchAsync(Guid id, BuildProgress progress, CancellationToken stoppingToken)
    {
        using var end = CancellationTokenSource.CreateLinkedTokenSource(stoppingToken);
        var work = Task.Run(() => BuildAsync(id, progress, end.Token), CancellationToken.None);
        try
        {
            do
            {
                folder.Room.Check(0, 0);
                folder.Save(folder.Exists(id) ? progress.Now : throw new OperationCanceledException());
            } while (await Task.WhenAny(work, Task.Delay(WatchInterval, time, CancellationToken.None)) != work);

            return await work;
        }
        finally
        {
            await end.CancelAsync();
            await Task.WhenAny(work);
        }
    }

    // Returns the folder with the package.
    private async Task<string> BuildAsync(Guid id, BuildProgress progress, CancellationToken cancellationToken)
    {
        var (order, files) = (folder.OrderOf(id), new OrderFiles(folder.FolderOf(id)));
        var request = files.Write(order);
        if (order.BasedOn is { } basisId)
        {
            request = await packages.FindAsync(basisId, cancellationToken) is { Obstacle: null } basis
                ? await files.AddAsync(request, order, basis, cancellationToken)
                : throw new ConflictException(BuildRunMessages.BasePackageChanged);
        }

        using var connection = new SourceConnection(await sources.ReadAsync(cancellationToken), options.Value);
        PrivateFiles.CreateDirectory(folder.Cache);
        var builder = new PackageBuild(connection.Client, connection.Mirrors, connection.Logins, folder.Cache, time, progress.Report)
        {
            Fetched = () => progress.Change(b => b with { FetchedParts = b.FetchedParts + 1 }),
        };
        var found = await builder.FindAsync(request, cancellationToken);
        progress.Change(b => b with { Version = found.Kubernetes.ToString(), Parts = found.Parts.Count, Warning = found.Warning() });
        var fetched = await builder.FetchAsync(found, cancellationToken);
        progress.Change(b => b with { Status = BuildStatus.Packing });

        // An interrupted run can have left a package of other parts.
        var output = Path.Combine(folder.FolderOf(id), "package");
        Directory.CreateDirectory(output).Delete(recursive: true);
        PrivateFiles.CreateDirectory(output);
        await builder.PackAsync(fetched, output, reader, null, cancellationToken);
        return output;
    }

    private async Task<OfflinePackage> RegisterAsync(Build build, CancellationToken cancellationToken)
    {
        var home = folder.PackageFolderOf(build.Id);
        var package = await reader.ReadAsync(Directory.GetFiles(home, "*.tar.gz").Single(), cancellationToken);
        try
        {
            var entry = build.By.Did(
                "package.register",
                $"package {package.FileName}",
                null,
                $"built, {package.Path}, sha256 {package.Sha256}"
            );
            return await packages.AddAsync(package, entry, cancellationToken);
        }
        catch (ConflictException)
        {
            // Builds are reproducible, so the registered package with this checksum is what was ordered.
            var existing = (await packages.ListAsync(cancellationToken)).First(p => p.Sha256 == package.Sha256);
            if (existing.Path != package.Path)
            {
                Directory.Delete(home, recursive: true);
            }

            return existing;
        }
    }

    private Message Explain(Exception e, Build build)
    {
        switch (e)
        {
            case SourceException or InvalidInputException or ConflictException:
                return e.Reason;
            case IOException or UnauthorizedAccessException:
                return DiskRoom.Full(BuildRunMessages.DiskFailed(e.Message.TrimEnd('.'))).Reason;
            default:
                LogFailed(logger, build.Id, e);
                return BuildRunMessages.InternalError;
        }
    }

    [LoggerMessage(1, LogLevel.Error, "The build {Id} failed.")]
    private static partial void LogFailed(ILogger logger, Guid id, Exception e);
}

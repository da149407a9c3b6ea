using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace ClusterPanel.Infrastructure.Packages;

/// <summary>Deletes uploaded images that no cluster, no incomplete deployment and no backup needs.</summary>
internal sealed class ImageUpkeep(ImageFolder folder, IServiceScopeFactory scopes, TimeProvider time, ILogger<ImageUpkeep> logger)
    : PeriodicService(TimeSpan.FromHours(1), time)
{
    protected override bool BeginsAtOnce => false;

    internal async Task DeleteUnusedAsync(CancellationToken cancellationToken)
    {
        await using var scope = scopes.CreateAsyncScope();
        var clusters = await scope.ServiceProvider.GetRequiredService<IClusterStore>().ListAsync(cancellationToken);

        // An empty database can be about to be restored, and the archives are the only copy.
        if (clusters.Count == 0 || folder.IsEmpty)
        {
            return;
        }

        var specs = clusters.Where(c => c.Status != ClusterStatus.Removed).Select(c => c.Spec).ToList();
        var deployments = scope.ServiceProvider.GetRequiredService<IDeploymentStore>();
        var incomplete = (await deployments.ListWaitingAsync(cancellationToken)).ToList();
        foreach (var cluster in clusters)
        {
            if (await deployments.FindCurrentAsync(cluster.Id, cancellationToken) is { Status: not DeploymentStatus.Succeeded } current)
            {
                incomplete.Add(current);
            }
        }

        foreach (var deployment in incomplete.Where(d => d.Kind == DeploymentKind.ChangeImages))
        {
            specs.Add((await deployments.ReadPlanAsync(deployment.Id, cancellationToken)).Spec);
        }

        var backups = await scope.ServiceProvider.GetRequiredService<IBackupStore>().ListAsync(null, cancellationToken);
        var ofSpecs = specs.SelectMany(s => s.Images ?? []).Select(i => i.Piece);
        folder.DeleteUnused(ofSpecs.Concat(backups.SelectMany(b => b.ImageArchives ?? [])).ToHashSet());
    }

    protected override Task RunOnceAsync(CancellationToken cancellationToken) => DeleteUnusedAsync(cancellationToken);

    protected override void LogFailure(Exception e) => Log.ImagesNotDeleted(logger, e);
}

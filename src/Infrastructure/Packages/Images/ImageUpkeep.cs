using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace ClusterPanel.Infrastructure.Packages;

/// <summary>Deletes uploaded images that no cluster has.</summary>
internal sealed class ImageUpkeep(ImageFolder folder, IServiceScopeFactory scopes, TimeProvider time, ILogger<ImageUpkeep> logger)
    : PeriodicService(TimeSpan.FromHours(1), time)
{
    protected override async Task RunOnceAsync(CancellationToken cancellationToken)
    {
        await using var scope = scopes.CreateAsyncScope();
        var clusters = await scope.ServiceProvider.GetRequiredService<IClusterStore>().ListAsync(cancellationToken);

        // A database that has never had a cluster may be waiting for its restore, whose clusters need the images.
        if (clusters.Count > 0)
        {
            folder.DeleteUnused(clusters.Where(c => c.Status != ClusterStatus.Removed).SelectMany(c => c.Spec.Images ?? []));
        }
    }

    protected override bool BeginsAtOnce => false;

    protected override void LogFailure(Exception e) => Log.ImagesNotDeleted(logger, e);
}

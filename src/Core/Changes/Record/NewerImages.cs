using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Core.Changes;

/// <summary>Takes over the images that nodes have got or lost after the record.</summary>
internal static class NewerImages
{
    public static async Task<CaughtUpRecord> AddAsync(
        CaughtUpRecord record,
        StoredRequests requests,
        PlannerServices services,
        CancellationToken cancellationToken
    )
    {
        var store = services.Images;
        var present = record.Spec.Images ?? [];
        var onNodes = record.Nodes.SelectMany(n => n.Images).ToList();
        var onMasters = record.Nodes.Where(n => n.Node.Role == NodeRole.ControlPlane).Select(n => n.Images).ToList();
        List<OwnImage> newer = [];
        foreach (var image in onNodes.Except(InstalledOnNode.ImagesOf(record.Spec)))
        {
            // No change succeeds without the masters, so they cannot all have missed a removal.
            var isOnMasters = onMasters.Count > 0 && onMasters.TrueForAll(images => images.Contains(image));
            if (isOnMasters || !await WasRemovedAsync(image))
            {
                newer.Add(store.List().FirstOrDefault(i => (i.Name, i.Piece) == image) ?? await WithoutArchiveAsync(image));
            }
        }

        // An image is also missing if its first load has failed, or if a restore did not have its archive.
        var hasList = record.Nodes.Any(n => n is { Node.Role: NodeRole.ControlPlane, HasImageList: true });
        var gone = present.Where(i => hasList && onNodes.TrueForAll(n => n.Name != i.Name) && store.PathOf(i) is not null).ToList();
        gone.AddRange(await FindHalfRemovedAsync(record, requests, cancellationToken));
        if (newer.Count + gone.Count == 0)
        {
            return record;
        }

        var images = newer.OrderByDescending(i => i.UploadedAt).UnionBy(present.Except(gone), i => i.Name);
        return record.Taking(
            ImageRules.With(record.Spec, images),
            InstalledMessages.TakesImages(newer.Concat(gone).Select(i => i.Name).Distinct())
        );

        Task<bool> WasRemovedAsync((string Name, string Piece) image) =>
            requests.HasRemovedAsync(
                DeploymentKind.ChangeImages,
                spec => InstalledOnNode.ImagesOf(spec).Contains(image),
                cancellationToken
            );

        // The panel cannot load such an image, but its entry in the record keeps nodes from removing it.
        async Task<OwnImage> WithoutArchiveAsync((string Name, string Piece) image)
        {
            var architecture = record.Spec.ArchitectureIn(await services.Hosts.ListAsync(cancellationToken));
            return new(image.Name, architecture ?? "amd64", image.Piece, 0, DateTimeOffset.UnixEpoch);
        }
    }

    // A removal counts once it has reached a master. Before that, the record would take the image over from the masters again.
    private static async Task<IEnumerable<OwnImage>> FindHalfRemovedAsync(
        CaughtUpRecord record,
        StoredRequests requests,
        CancellationToken cancellationToken
    )
    {
        var masters = record.Nodes.Where(n => n is { Node.Role: NodeRole.ControlPlane, HasImageList: true }).ToList();
        var lacking = (record.Spec.Images ?? []).Where(i => masters.Exists(m => m.Images.All(n => n.Name != i.Name))).ToList();
        if (lacking.Count == 0)
        {
            return [];
        }

        var removed = await requests.FindStoppedRemovalAsync(cancellationToken);
        return lacking.IntersectBy(removed.Select(i => (i.Name, i.Piece)), i => (i.Name, i.Piece));
    }
}

using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Plans;

namespace ClusterPanel.Core.Changes;

/// <summary>Takes over the images that nodes have got or lost after the record.</summary>
internal sealed class NewerImages(PlannerServices services, StoredRequests requests)
{
    private const int ChecksumLength = 64;

    public async Task<CaughtUpRecord> AddAsync(CaughtUpRecord record, CancellationToken cancellationToken)
    {
        // No change succeeds without the masters, so they cannot all have missed one. Workers decide only if all masters are lost.
        var witnesses =
            record.Masters.Responding.Count > 0 ? record.Masters : record.Among(CaughtUpRecord.FirstNodes(record.Spec).Workers());
        var unknown = record.Nodes.SelectMany(n => n.Images).Except(InstalledOnNode.ImagesOf(record.Spec)).ToList();
        var stopped = unknown.Count > 0 ? await requests.FindStoppedAsync(DeploymentKind.ChangeImages, cancellationToken) : null;
        var requested = (stopped?.Images ?? []).IntersectBy(unknown, i => (i.Name, i.Piece)).ToList();
        List<(string Name, string Piece)> confirmed = [];
        List<string> disputed = [];
        foreach (var image in unknown.Except(requested.Select(i => (i.Name, i.Piece))))
        {
            bool Has(InstalledOnNode node) => node.Images.Contains(image);

            if (witnesses.Confirm(Has))
            {
                confirmed.Add(image);
            }
            else if (!witnesses.Refute(Has) && !await WasRemovedAsync(image, cancellationToken))
            {
                disputed.Add(image.Name);
            }
        }

        if (disputed.Count > 0)
        {
            record = record.Noting(InstalledMessages.ImagesDisputed(disputed)) with { HasDisputedImages = true };
        }

        List<OwnImage> newer = [.. requested, .. await KeepValidAsync(record.Spec, confirmed, cancellationToken)];
        List<OwnImage> gone = [.. FindGone(record), .. await FindHalfRemovedAsync(record, cancellationToken)];
        if (newer.Count + gone.Count == 0)
        {
            return record;
        }

        var images = newer.OrderByDescending(i => i.UploadedAt).UnionBy((record.Spec.Images ?? []).Except(gone), i => i.Name);
        return record.Taking(
            ImageRules.With(record.Spec, images),
            InstalledMessages.TakesImages(newer.Concat(gone).Select(i => i.Name).Distinct())
        );
    }

    private Task<bool> WasRemovedAsync((string Name, string Piece) image, CancellationToken cancellationToken) =>
        requests.HasRemovedAsync(DeploymentKind.ChangeImages, spec => InstalledOnNode.ImagesOf(spec).Contains(image), cancellationToken);

    // The images that a request could have added.
    private async Task<IEnumerable<OwnImage>> KeepValidAsync(
        ClusterSpec spec,
        List<(string Name, string Piece)> images,
        CancellationToken cancellationToken
    )
    {
        if (images.Count == 0)
        {
            return [];
        }

        var package = (await services.Joining.PackageAsync(spec, cancellationToken))?.Manifest;
        var architecture = spec.ArchitectureIn(await services.Hosts.ListAsync(cancellationToken)) ?? "amd64";
        var uploaded = services.Images.List().Where(i => i.Architecture == architecture).ToList();

        // The panel cannot load an image without its archive, but the entry in the record keeps nodes from removing it.
        return images
            .Where(image => image.Piece.Length == ChecksumLength && !ImageRules.IsOfSystem(image.Name, spec, package))
            .Select(image =>
                uploaded.Find(i => (i.Name, i.Piece) == image) ?? new(image.Name, architecture, image.Piece, 0, DateTimeOffset.UnixEpoch)
            );
    }

    // An image is also missing if its first load has failed, or if a restore did not have its archive.
    private IEnumerable<OwnImage> FindGone(CaughtUpRecord record) =>
        record.Masters.Confirm(master => master.HasImageList)
            ? (record.Spec.Images ?? []).Where(i => record.Nodes.All(n => Lacks(n, i)) && services.Images.PathOf(i) is not null)
            : [];

    // A removal counts once it has reached a master. Before that, the record would take the image over from the masters again.
    private async Task<IEnumerable<OwnImage>> FindHalfRemovedAsync(CaughtUpRecord record, CancellationToken cancellationToken)
    {
        var lacking = (record.Spec.Images ?? []).Where(i => record.Masters.Responding.Any(m => m.HasImageList && Lacks(m, i))).ToList();
        if (lacking.Count == 0)
        {
            return [];
        }

        var removed = await requests.FindStoppedRemovalAsync(cancellationToken);
        return lacking.IntersectBy(removed.Select(i => (i.Name, i.Piece)), i => (i.Name, i.Piece));
    }

    private static bool Lacks(InstalledOnNode node, OwnImage image) => node.Images.All(i => i.Name != image.Name);
}

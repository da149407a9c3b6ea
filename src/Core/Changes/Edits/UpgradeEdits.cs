using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Edits;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Upgrades;

namespace ClusterPanel.Core.Changes;

/// <summary>Edits by hand in an upgrade, which writes everything again except the owner's files.</summary>
internal static class UpgradeEdits
{
    private const int ShownItems = 200;

    /// <exception cref="ConflictException">The upgrade would lose an edit.</exception>
    public static async Task<EditHandling> ForUpgradeAsync(
        this FoundEdits found,
        HostsHealthService health,
        ClusterChange change,
        KubernetesVersion version,
        IReadOnlySet<string> repositories,
        CancellationToken cancellationToken
    )
    {
        var kept = await found.KeepHarmlessAsync(health, version, cancellationToken);
        found.ThrowUnlessAccepted(Lost(found), _ => true, change, OwnRepository(found, repositories));
        return found.Complete(kept, [.. Lost(found), .. found.Refused.Where(d => d.IsImage)]);
    }

    /// <summary>The upgrade check.</summary>
    public static async Task<Finding> CheckAsync(
        this FoundEdits found,
        HostsHealthService health,
        KubernetesVersion version,
        IReadOnlySet<string> repositories,
        CancellationToken cancellationToken
    )
    {
        var cluster = found.Cluster;
        await found.KeepHarmlessAsync(health, version, cancellationToken);
        var lost = Lost(found);
        var problems = cluster.Problems(_ => true).Concat(OwnRepository(found, repositories)).ToList();
        if (cluster.Edits.Count + problems.Count == 0)
        {
            return UpgradeChecks.Edits.Found(UpgradesMessages.None);
        }

        var items = problems
            .Concat(found.Refused.Select(found.Loss))
            .Select(r => r.What)
            .Concat(found.Kept.Select(d => cluster.Describe(d).Text));
        var finding = UpgradeChecks
            .Edits.Found(EditMessages.Count(found.Kept.Count, found.Refused.Count()))
            .Affects(items.Take(ShownItems));
        if (lost.Find(cluster.HoldsKeys) is { } keys)
        {
            return finding.Fails(EditMessages.KeyNeeded(cluster.Describe(keys).Text));
        }

        if (lost.Count + problems.Count == 0)
        {
            return finding.Warns(EditMessages.UpgradeKeeps);
        }

        return finding.Fails(EditMessages.RevertOrAccept) with
        {
            Risks = [.. lost.Select(found.Loss), .. problems],
        };
    }

    // Comparisons and other changes take the repository from the cluster. Only an upgrade writes the package's.
    private static Risk[] OwnRepository(FoundEdits found, IReadOnlySet<string> ofPackages) =>
        found.Repository is { } own && !ofPackages.Contains(own) ? [new($"image-repository:{own}", EditMessages.OwnRepository(own))] : [];

    // An edited image is no loss, because the user asks for the images of the new version.
    private static List<Difference> Lost(FoundEdits found) => [.. found.Refused.Where(d => !d.IsImage && d.Target != Difference.File)];
}

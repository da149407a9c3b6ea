using ClusterPanel.Core.Builds;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Core.Changes;

/// <summary>Finds the packages to which a cluster can be upgraded, and the way to each: Kubernetes skips no minor version.</summary>
internal sealed class UpgradePath(IHostStore hosts, IPackageStore packages)
{
    /// <summary>The packages for the cluster's hosts with a newer version, oldest first.</summary>
    /// <param name="spec">The cluster in its current version.</param>
    /// <param name="nodes">Its current nodes. If some have an older version, the current one is a target as well.</param>
    public async Task<IReadOnlyList<UpgradeTarget>> FindAsync(
        ClusterSpec spec,
        IReadOnlyList<NodeState> nodes,
        CancellationToken cancellationToken
    )
    {
        var own = await packages.ListFittingAsync(spec, hosts, cancellationToken);
        var someOld = MayRepeat(spec, nodes, own);
        var mastersOld = IsIncomplete(spec.ControlPlane, spec, nodes);
        return
        [
            .. own.Where(p => p.Manifest.Version > spec.Version || (someOld && p.Manifest.Version == spec.Version))
                .OrderBy(p => p.Manifest.Version)
                // The way to a later version leads through packages without an obstacle.
                .ThenBy(p => p.Obstacle is not null)
                .DistinctBy(p => p.Manifest.Version)
                .Select(p => Find(spec, own, p, mastersOld)),
        ];
    }

    /// <summary>The packages of any version for the runtime and hosts of this spec.</summary>
    public Task<IReadOnlyList<OfflinePackage>> ListFittingAsync(ClusterSpec spec, CancellationToken cancellationToken) =>
        packages.ListFittingAsync(spec, hosts, cancellationToken);

    /// <summary>The image repositories of all packages. A stopped upgrade can have given the cluster any of them.</summary>
    public async Task<IReadOnlySet<string>> ListRepositoriesAsync(CancellationToken cancellationToken) =>
        (await packages.ListAsync(cancellationToken)).Select(p => PackageImages.Repository(p.Manifest)).ToHashSet();

    /// <summary>What can be built for the cluster's minor version, and for each later one up to <paramref name="newest"/>.</summary>
    public async Task<IReadOnlyList<MissingPackages>> MissingAsync(ClusterSpec spec, int newest, CancellationToken cancellationToken)
    {
        // The change of the runtime takes containerd from the package of the next version.
        spec = spec.Version.Minor + 1 == BuildOrder.OldestMinor ? spec with { Runtime = RuntimeKind.Containerd } : spec;
        var usable = (await packages.ListFittingAsync(spec, hosts, cancellationToken)).Where(p => ObstacleOf(spec, p) is null).ToList();
        var architecture = spec.ArchitectureIn(await hosts.ListAsync(cancellationToken));
        var basis = usable.Find(p => p.Id == spec.PackageId)?.Id;
        var missing = new List<MissingPackages>();
        var gaps = new List<int>();
        for (var minor = spec.Version.Minor; minor <= Math.Max(newest, spec.Version.Minor); minor++)
        {
            if (minor > spec.Version.Minor && !usable.Exists(p => p.Manifest.Version.Minor == minor))
            {
                gaps.Add(minor);
            }

            if (spec is { IsSimulator: false, Runtime: RuntimeKind.Containerd } && gaps.FirstOrDefault(minor) >= BuildOrder.OldestMinor)
            {
                missing.Add(new($"1.{minor}", [.. gaps.DefaultIfEmpty(minor).Select(Order)]));
            }
        }

        return missing;

        BuildOrder Order(int minor) =>
            new($"1.{minor}")
            {
                Architecture = architecture,
                BasedOn = basis,
                PodNetwork = basis is null && spec.HasOwnNetwork ? ClusterSpec.OwnNetwork : null,
            };
    }

    /// <summary>The packages of a request, in its order. Adds an error if they are no way for the cluster.</summary>
    /// <param name="spec">The cluster in its current version.</param>
    /// <param name="nodes">Its current nodes.</param>
    /// <param name="ids">IDs of the packages.</param>
    /// <param name="errors">Receives the errors.</param>
    public async Task<IReadOnlyList<OfflinePackage>> ChooseAsync(
        ClusterSpec spec,
        IReadOnlyList<NodeState> nodes,
        IReadOnlyList<Guid> ids,
        List<FieldError> errors,
        CancellationToken cancellationToken
    )
    {
        const string Field = "packages";
        var own = await packages.ListFittingAsync(spec, hosts, cancellationToken);
        List<OfflinePackage> chosen = [.. ids.Select(id => own.FirstOrDefault(p => p.Id == id)).OfType<OfflinePackage>()];
        if (ids.Count == 0 || chosen.Count < ids.Count)
        {
            errors.Add(new(Field, ids.Count == 0 ? ChangesMessages.NoUpgradeChosen : ChangesMessages.UpgradePackageUnsuitable));
            return [];
        }

        if (chosen.Select(p => ObstacleOf(spec, p)).OfType<Message>().FirstOrDefault() is { } obstacle)
        {
            errors.Add(new(Field, obstacle));
        }

        var version = spec.Version;
        var mayRepeat = MayRepeat(spec, nodes, own);
        var mustRepeat = IsIncomplete(spec.ControlPlane, spec, nodes);
        foreach (var next in chosen.Select(p => p.Manifest.Version))
        {
            if (WhyNotNext(version, next, mayRepeat, mustRepeat) is { } why)
            {
                errors.Add(new(Field, why));
                break;
            }

            version = next;
            mayRepeat = false;
            mustRepeat = false;
        }

        return chosen;
    }

    private static UpgradeTarget Find(ClusterSpec spec, IReadOnlyList<OfflinePackage> own, OfflinePackage target, bool mastersOld)
    {
        var version = target.Manifest.Version;
        var usable = own.Where(p => p.Obstacle is null).ToList();
        var hops = new List<Guid>();
        Message? obstacle = null;
        if (mastersOld && version != spec.Version)
        {
            Add(usable.Find(p => p.Manifest.Version == spec.Version), spec.Version.ToString());
        }

        for (var minor = spec.Version.Minor + 1; minor < version.Minor; minor++)
        {
            Add(usable.Where(p => p.Manifest.Version.Minor == minor).MaxBy(p => p.Manifest.Version), $"v1.{minor}");
        }

        obstacle ??= ObstacleOf(spec, target);
        return new(target.Id, version, obstacle is null ? [.. hops, target.Id] : [], obstacle, spec.Version);

        void Add(OfflinePackage? package, string missing)
        {
            if (package is null)
            {
                obstacle ??= ChangesMessages.PackageBetweenMissing(missing);
            }
            else
            {
                obstacle ??= ObstacleOf(spec, package);
                hops.Add(package.Id);
            }
        }
    }

    // https://github.com/kubernetes/kubeadm/issues/3049. A cluster whose configuration already has 1.30.0 must be able to complete it.
    private static Message? ObstacleOf(ClusterSpec spec, OfflinePackage package) =>
        package.Manifest.Version is { Minor: 30, Patch: 0 } version && version != spec.Version
            ? ChangesMessages.KubeadmResetsConfiguration(version)
            : package.Obstacle;

    private static Message? WhyNotNext(KubernetesVersion current, KubernetesVersion next, bool mayRepeat, bool mustRepeat)
    {
        if (next < current)
        {
            return ChangesMessages.DowngradeNotSupported(current, next);
        }

        if (next == current && !mayRepeat)
        {
            return ChangesMessages.VersionAlreadyRuns(current);
        }

        if (next != current && mustRepeat)
        {
            return ChangesMessages.UpgradeToBeCompleted(current);
        }

        return next.Minor > current.Minor + 1 ? ChangesMessages.MinorSkipped(current, next) : null;
    }

    // The cluster gets its package only when an upgrade is verified. Until then, its add-ons can be old even if no node is.
    private static bool MayRepeat(ClusterSpec spec, IReadOnlyList<NodeState> nodes, IReadOnlyList<OfflinePackage> own) =>
        IsIncomplete(spec.Members, spec, nodes) || own.Any(p => p.Id == spec.PackageId && p.Manifest.Version < spec.Version);

    /// <summary>True after an upgrade that was stopped, or that has skipped a worker.</summary>
    public static bool IsIncomplete(IEnumerable<ClusterMember> members, ClusterSpec spec, IReadOnlyList<NodeState> nodes) =>
        members.Any(m => nodes.Any(n => n.Name == m.NodeName && n.IsOlderThan(spec.Version)));
}

using ClusterPanel.Core.Access;
using ClusterPanel.Core.Builds;
using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Upgrades;

namespace ClusterPanel.Core.Changes;

/// <summary>Finds the versions to which a cluster can be upgraded, and runs the upgrade checks.</summary>
public sealed class UpgradeService(
    IAccess access,
    IClusterStore clusters,
    IClusterApi api,
    HostsHealthService health,
    IHostStore hosts,
    MemberReader reader,
    IPackageStore packages,
    IPackageSourceStore sources,
    TimeProvider time
)
{
    // These checks depend on the version that a hop starts from, so only the next hop can be checked in advance.
    private static readonly IReadOnlyList<Check> OfNextVersion =
    [
        UpgradeChecks.Versions,
        UpgradeChecks.EtcdVersion,
        UpgradeChecks.Configuration,
    ];

    private readonly RunningCluster _running = new(api, health);
    private readonly UpgradePath _path = new(hosts, packages);

    /// <summary>The registered packages with a newer version than the cluster's, oldest first.</summary>
    /// <exception cref="ConflictException">The cluster is not ready or cannot be read.</exception>
    /// <exception cref="AccessDeniedException">The caller lacks the role.</exception>
    public async Task<IReadOnlyList<UpgradeTarget>> TargetsAsync(Guid clusterId, CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Operator, cancellationToken);
        var cluster = await clusters.RequireAsync(clusterId, cancellationToken);
        var spec = await _running.ReadSpecAsync(cluster, cancellationToken);
        return await _path.FindAsync(spec, (await _running.ReadStateAsync(cluster, cancellationToken)).Nodes, cancellationToken);
    }

    /// <summary>The minor versions that the cluster can reach with packages that the panel builds, oldest first.</summary>
    /// <exception cref="ConflictException">The cluster is not ready or cannot be read.</exception>
    public async Task<IReadOnlyList<MissingPackages>> MissingAsync(Guid clusterId, CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Operator, cancellationToken);
        var spec = await _running.ReadSpecAsync(await clusters.RequireAsync(clusterId, cancellationToken), cancellationToken);
        return await _path.MissingAsync(spec, KubernetesReleases.Supported(time)[0].Minor, cancellationToken);
    }

    /// <summary>The cluster's way to the newest supported version.</summary>
    /// <param name="clusterId">ID of the cluster.</param>
    /// <exception cref="ConflictException">The cluster is not ready or cannot be read.</exception>
    public async Task<IReadOnlyList<UpgradeLeg>> WayAsync(Guid clusterId, CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Operator, cancellationToken);
        var spec = await _running.ReadSpecAsync(await clusters.RequireAsync(clusterId, cancellationToken), cancellationToken);
        var withDocker = await _path.ListFittingAsync(spec with { Runtime = RuntimeKind.Docker }, cancellationToken);
        var all = withDocker.Concat(await _path.ListFittingAsync(spec with { Runtime = RuntimeKind.Containerd }, cancellationToken));
        var usable = all.Where(p => p.Obstacle is null).Select(p => p.Manifest);
        return UpgradeLeg.Way(spec, [.. usable], KubernetesReleases.Supported(time)[0].Minor);
    }

    /// <summary>The packages of the version that the cluster runs, its own first. They can update its other parts.</summary>
    /// <exception cref="ConflictException">The cluster is not ready or cannot be read.</exception>
    public async Task<IReadOnlyList<OfflinePackage>> SameVersionAsync(Guid clusterId, CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Operator, cancellationToken);
        var spec = await _running.ReadSpecAsync(await clusters.RequireAsync(clusterId, cancellationToken), cancellationToken);
        return [.. (await _path.ListFittingAsync(spec, cancellationToken)).OfVersionOf(spec).Where(p => p.Obstacle is null)];
    }

    /// <summary>The parts of a cluster, each with its running versions, that of a package, and the newest known one.</summary>
    /// <param name="clusterId">ID of the cluster.</param>
    /// <param name="packageId">ID of the package, or null for the cluster's.</param>
    /// <exception cref="ConflictException">The cluster is not ready or cannot be read.</exception>
    public async Task<IReadOnlyList<ClusterPart>> PartsAsync(Guid clusterId, Guid? packageId, CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Operator, cancellationToken);
        var cluster = await clusters.RequireAsync(clusterId, cancellationToken);
        cluster.ThrowUnlessReady();
        cluster.ThrowIfAdopted();
        var state = await _running.ReadStateAsync(cluster, cancellationToken);
        var running = await RunningParts.ReadAsync(cluster.Spec, state, reader, cancellationToken);
        var package = (await packages.FindAsync(packageId ?? cluster.Spec.PackageId, cancellationToken))?.Manifest;
        var today = DateOnly.FromDateTime(time.GetUtcNow().UtcDateTime);
        var kubernetes = package?.Version ?? cluster.Spec.Version;
        var lookedUp = await sources.ReadLookedUpAsync(cancellationToken);
        var newest = SeenVersion.NewestFor(kubernetes.Minor, lookedUp, await packages.ListAsync(cancellationToken));
        return [.. running.Beside(package).Select(part => PartVerdict.Judge(part, kubernetes, newest, today))];
    }

    /// <summary>
    /// The checks of an upgrade to a package, failed ones first. Reads hosts and cluster, and changes nothing. The deployment checks the
    /// same again before each hop.
    /// </summary>
    /// <param name="clusterId">ID of the cluster.</param>
    /// <param name="packageId">ID of the package.</param>
    /// <param name="allowCgroupV1">As in <see cref="UpgradeCluster"/>.</param>
    /// <exception cref="InvalidInputException">The package is not registered.</exception>
    /// <exception cref="ConflictException">The cluster is not ready or cannot be read.</exception>
    /// <exception cref="AccessDeniedException">The caller lacks the role.</exception>
    public async Task<IReadOnlyList<Finding>> CheckAsync(
        Guid clusterId,
        Guid packageId,
        bool allowCgroupV1,
        CancellationToken cancellationToken
    )
    {
        await access.RequireAsync(Role.Operator, cancellationToken);
        var cluster = await clusters.RequireAsync(clusterId, cancellationToken);
        var package = await packages.FindAsync(packageId, cancellationToken)
            ?? throw new InvalidInputException("package", ChangesMessages.UpgradePackageUnsuitable);
        var current = await _running.ReadSpecAsync(cluster, cancellationToken);
        var next = current with
        {
            Version = package.Manifest.Version,
            PackageId = package.Id,
            AllowsCgroupV1 = current.AllowsCgroupV1 || allowCgroupV1,
        };
        var input = new PlanInput(cluster.Id, next, package);
        var clusterCheck = CheckClusterAsync(input, current.Version, cancellationToken);
        var edits = FoundEdits.ReadAsync(cluster.Id, current, reader, new SettingSecrets(clusters), cancellationToken);
        var ofHosts = await CheckHostsAsync(input, cancellationToken);
        var found = await edits;
        var repositories = await _path.ListRepositoriesAsync(cancellationToken);
        var ofEdits = await found.CheckAsync(health, next.Version, repositories, cancellationToken);
        var findings = (await clusterCheck).Concat(ofHosts).Append(ofEdits).ToLookup(f => f.Check);
        return [.. UpgradeChecks.All.Where(findings.Contains).Select(c => Worst(findings[c])).OrderByDescending(f => f.Verdict)];

        static Finding Worst(IEnumerable<Finding> same) =>
            same.MaxBy(f => f.Verdict)!.Affects(same.SelectMany(f => f.Items)).WithRisksOf([.. same]);
    }

    private async Task<IReadOnlyList<Finding>> CheckHostsAsync(PlanInput input, CancellationToken cancellationToken)
    {
        var results = await reader.ReadAllAsync(
            input.Spec.Members,
            (member, session) =>
                ReadAsync(
                    session,
                    HostChecks.Commands(input, member),
                    read => HostChecks.CheckAsync(input, member, read, time.GetUtcNow()),
                    cancellationToken
                ),
            cancellationToken
        );
        return
        [
            .. results.SelectMany(r => (r.Answer ?? [Unreadable(r.Member, r.Error!.Reason)]).Select(f => OnHost(r.Member.HostName, f))),
        ];

        static Finding Unreadable(ClusterMember member, Message why) =>
            UpgradeChecks.Nodes.Found(ChangesMessages.HostUnreadable).FailsOrWarns(member.Role == NodeRole.ControlPlane, why);

        static Finding OnHost(string host, Finding found) =>
            found.Verdict == Verdict.Ok ? found : found.Affects(found.Items.Select(i => $"{host}: " + i).DefaultIfEmpty((Message)host));
    }

    // Through the first master that responds.
    private async Task<IReadOnlyList<Finding>> CheckClusterAsync(
        PlanInput input,
        KubernetesVersion current,
        CancellationToken cancellationToken
    )
    {
        var commands = ClusterChecks.Commands(input.Spec, current.Minor);
        var update = EtcdUpdate.In(input.Package.Manifest);
        var errors = new List<Message>();
        foreach (var master in input.Spec.ControlPlane)
        {
            var (_, findings, error) = (await reader.ReadAllAsync([master], CheckThroughAsync, cancellationToken))[0];
            if (findings is not null)
            {
                var isNextVersion = input.Spec.Version.Minor <= current.Minor + 1;
                return isNextVersion ? findings : [.. findings.Select(SkipIfOfNextVersion)];
            }

            errors.Add(error!.Reason);
        }

        throw new ConflictException(Message.Join(" ", errors));

        Task<IReadOnlyList<Finding>> CheckThroughAsync(ClusterMember master, IHostSession session) =>
            ReadAsync(
                session,
                commands,
                read => ClusterChecks.CheckAsync(input, input.Spec.Members, master, commands, update, read),
                cancellationToken
            );

        static Finding SkipIfOfNextVersion(Finding found) =>
            OfNextVersion.Contains(found.Check) ? found.Check.Skipped(UpgradesMessages.CheckedLater) : found;
    }

    private static async Task<IReadOnlyList<Finding>> ReadAsync(
        IHostSession session,
        IReadOnlyList<PlannedCommand> commands,
        Func<CheckReader, Task<IReadOnlyList<Finding>>> check,
        CancellationToken cancellationToken
    )
    {
        var redactor = Redactor.OfShapes;
        var findings = await check(async read =>
        {
            var command = commands.Single(c => c.Key == read.Key);
            var result = await session.RunAsync(new HostCommand(command.Sentence, command.Script, command.Timeout), cancellationToken);
            redactor = result.Redactor;
            return result;
        });
        return [.. findings.Select(f => f.Clean(redactor))];
    }
}

using ClusterPanel.Core.Access;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Preflight;
using ClusterPanel.Core.Upgrades;

namespace ClusterPanel.Core.Changes;

/// <summary>Finds the versions to which a cluster can be upgraded, and checks the gates of an upgrade.</summary>
public sealed class UpgradeService(
    IAccess access,
    IClusterStore clusters,
    IClusterApi api,
    ClusterHealthService health,
    IHostStore hosts,
    IHostSessions sessions,
    IPackageStore packages,
    TimeProvider time
)
{
    // They depend on the version before the upgrade, which another one changes first.
    private static readonly IReadOnlyList<Gate> OfNextVersion = [Gates.Versions, Gates.EtcdVersion, Gates.Configuration];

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

    /// <summary>
    /// The gates of an upgrade to a package, failed ones first. Reads hosts and cluster, and changes nothing. The deployment checks the
    /// same again before each hop.
    /// </summary>
    /// <param name="clusterId">ID of the cluster.</param>
    /// <param name="packageId">ID of the package.</param>
    /// <param name="allowCgroupV1">As in <see cref="UpgradeCluster"/>.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <exception cref="InvalidInputException">The package is not registered.</exception>
    /// <exception cref="ConflictException">The cluster is not ready or cannot be read.</exception>
    /// <exception cref="AccessDeniedException">The caller lacks the role.</exception>
    public async Task<IReadOnlyList<UpgradeGate>> GatesAsync(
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
        var ofHosts = await CheckHostsAsync(input, cancellationToken);
        var findings = (await clusterCheck).Select(f => (Host: (string?)null, Finding: f)).Concat(ofHosts).ToLookup(f => f.Finding.Gate);
        return [.. Gates.All.Where(findings.Contains).Select(g => Combine(g, [.. findings[g]])).OrderByDescending(g => g.Verdict)];
    }

    private async Task<IReadOnlyList<(string? Host, GateFinding Finding)>> CheckHostsAsync(
        PlanInput input,
        CancellationToken cancellationToken
    )
    {
        var commands = HostGates.Commands(input);
        var results = await sessions.ReadAllAsync(
            hosts,
            input.Spec.Members,
            (member, session) => CheckAsync(session, [.. commands, StaticPodGate.Command(input.Spec, member)], async read =>
                {
                    var findings = await HostGates.CheckAsync(input, member, read, time.GetUtcNow(), cancellationToken);
                    return member.Role == NodeRole.ControlPlane
                        ? [.. findings, await StaticPodGate.CheckAsync(member, read, cancellationToken)]
                        : findings;
                }),
            cancellationToken
        );
        return
        [
            .. results.SelectMany(r =>
                (
                    r.Answer
                    ??
                    [
                        new(Gates.Nodes, ChangesMessages.HostUnreadable)
                        {
                            Blocks = r.Member.Role == NodeRole.ControlPlane,
                            Fix = r.Error!.Reason,
                        },
                    ]
                ).Select(f => (Host: (string?)r.Member.HostName, Finding: f))
            ),
        ];
    }

    // Through the first master that responds.
    private async Task<IReadOnlyList<GateFinding>> CheckClusterAsync(
        PlanInput input,
        KubernetesVersion current,
        CancellationToken cancellationToken
    )
    {
        var commands = ClusterGates.Commands(input.Spec.Version, current.Minor);
        var update = EtcdUpdate.In(input.Package.Manifest);
        var errors = new List<string>();
        foreach (var master in input.Spec.ControlPlane)
        {
            var (_, findings, error) = (
                await sessions.ReadAllAsync(
                    hosts,
                    [master],
                    (_, session) =>
                        CheckAsync(session, commands, read =>
                            ClusterGates.CheckAsync(input, input.Spec.Members, master, commands, update, read, cancellationToken)
                        ),
                    cancellationToken
                )
            )[0];
            if (findings is not null)
            {
                return input.Spec.Version.Minor <= current.Minor + 1
                    ? findings
                    :
                    [
                        .. findings.Select(f =>
                            OfNextVersion.Contains(f.Gate) ? new(f.Gate, UpgradesMessages.CheckedLater) { IsChecked = false } : f
                        ),
                    ];
            }

            errors.Add(error!.Message);
        }

        throw new ConflictException(string.Join(" ", errors));
    }

    private static async Task<IReadOnlyList<GateFinding>> CheckAsync(
        IHostSession session,
        IReadOnlyList<PlannedCommand> commands,
        Func<GateReader, Task<IReadOnlyList<GateFinding>>> check
    )
    {
        var redactor = Redactor.OfShapes;
        var findings = await check(
            async (key, token) =>
            {
                var command = commands.Single(c => c.Key == key);
                var result = await session.RunAsync(new HostCommand(command.Sentence, command.Script, command.Timeout), token);
                redactor = result.Redactor;
                return result;
            }
        );
        return [.. findings.Select(f => f.Clean(redactor))];
    }

    // The worst finding counts. Those of hosts name the host.
    private static UpgradeGate Combine(Gate gate, IReadOnlyList<(string? Host, GateFinding Finding)> findings)
    {
        var worst = findings.MaxBy(f => VerdictOf(f.Finding)).Finding;
        return new(
            gate.Key,
            gate.Title,
            VerdictOf(worst),
            worst.Measured,
            worst.Limit,
            gate.Why,
            worst.Fix,
            [
                .. findings
                    .Where(f => f.Finding.Fix is not null)
                    .SelectMany(f =>
                        f.Host is null ? f.Finding.Items
                        : f.Finding.Items.Count == 0 ? [f.Host]
                        : f.Finding.Items.Select(i => $"{f.Host}: {i}")
                    ),
            ]
        )
        {
            IsChecked = worst.IsChecked,
        };
    }

    private static Verdict VerdictOf(GateFinding finding) =>
        finding.Blocks ? Verdict.Failed
        : finding.Fix is null ? Verdict.Ok
        : Verdict.Warning;
}

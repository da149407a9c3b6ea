using ClusterPanel.Core.Access;
using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Runtime;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Preflight;

/// <summary>Reads and checks all hosts of a request before the panel computes a plan.</summary>
public sealed class PreflightService(IAccess access, HostService hosts, IHostSessions sessions, IPackageStore packages)
{
    private const int Width = 50;

    /// <summary>Reads the current facts of all selected hosts and runs every check.</summary>
    /// <param name="request">The request. Hosts and package must be selected.</param>
    /// <param name="onRow">Called with the result of each host as soon as it is known, from any thread.</param>
    /// <exception cref="AccessDeniedException">The caller lacks the role.</exception>
    /// <exception cref="InvalidInputException">A field of the request is invalid, or the package or the hosts are missing.</exception>
    public async Task<PreflightReport> RunAsync(ClusterRequest request, Action<PreflightRow>? onRow, CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Operator, cancellationToken);
        return await CheckAsync(request, [], onRow, cancellationToken);
    }

    /// <summary>Reads some hosts again, and runs every check on all.</summary>
    /// <param name="request">The request of the earlier report.</param>
    /// <param name="earlier">The earlier report, with what was read from the other hosts.</param>
    /// <param name="hostIds">IDs of the hosts to read again.</param>
    /// <param name="onRow">Called with the result of each of these hosts as soon as it is known, from any thread.</param>
    /// <exception cref="AccessDeniedException">The caller lacks the role.</exception>
    /// <exception cref="InvalidInputException">A field of the request is invalid, or the package or the hosts are missing.</exception>
    public async Task<PreflightReport> CheckAgainAsync(
        ClusterRequest request,
        PreflightReport earlier,
        IReadOnlyCollection<Guid> hostIds,
        Action<PreflightRow>? onRow,
        CancellationToken cancellationToken
    )
    {
        await access.RequireAsync(Role.Operator, cancellationToken);
        return await CheckAsync(request, [.. earlier.Readings.Where(r => !hostIds.Contains(r.Host.Id))], onRow, cancellationToken);
    }

    private async Task<PreflightReport> CheckAsync(
        ClusterRequest request,
        IReadOnlyList<PreflightReading> known,
        Action<PreflightRow>? onRow,
        CancellationToken cancellationToken
    )
    {
        var package = request.PackageId is { } id ? await packages.FindAsync(id, cancellationToken) : null;
        var ids = request.MasterHostIds.Concat(request.WorkerHostIds).Distinct().ToList();
        var errors = ClusterRequestRules.Check(request).ToList();
        if (package is null)
        {
            errors.Add(new("package", PreflightMessages.NoPackageChosen));
        }

        if (ids.Count == 0)
        {
            errors.Add(new("masters", PreflightMessages.NoHostChosen));
        }

        // Additional nodes get the configuration of their cluster, which was checked when it was created.
        // A cluster without masters is being restored. Its plan checks the files, most of which the backup brings.
        IReadOnlyList<string> mounted =
            package?.Manifest.Version is { } version && request.Existing?.ControlPlane.Any() != false
                ?
                [
                    .. ComponentPaths.NeededWithVolumes(
                        FilesCheck.SettingsOf(request, version, request.Members.Count == 0 ? errors : []),
                        version
                    ),
                ]
                : [];

        var registries = package is null ? null : RegistriesCommand(request, package, errors);

        // Reports invalid fields before it connects to a host.
        InvalidInputException.ThrowIfAny(errors);
        var everyHost = await hosts.ListAsync(cancellationToken);
        var inventory = everyHost.Where(h => ids.Contains(h.Id)).ToList();
        var guarded = NodePeers.Guarded(request, everyHost);
        var down = new DownMembers(sessions, request.Members, everyHost);
        using var window = new SemaphoreSlim(Width, Width);
        var readings = await Task.WhenAll(
            ids.Select(async hostId =>
            {
                if (known.FirstOrDefault(r => r.Host.Id == hostId) is { } earlier)
                {
                    return earlier;
                }

                await window.WaitAsync(cancellationToken);
                try
                {
                    var reading = await ReadAsync(hostId, request, package!, mounted, registries, inventory, guarded, cancellationToken);
                    reading = reading with { DownMembers = await down.FindAsync(reading.Network, cancellationToken) };
                    onRow?.Invoke(Judge(reading, package!, request, inventory, []));
                    return reading;
                }
                finally
                {
                    window.Release();
                }
            })
        );
        // Now that all facts are current, hosts are compared with each other again.
        var current = readings.Select(r => r.Host).ToList();
        var networks = readings.ToDictionary(r => r.Host.Name, r => r.Network);
        return new PreflightReport([.. readings.Select(r => Judge(r, package!, request, current, networks))]) { Readings = readings };
    }

    private async Task<PreflightReading> ReadAsync(
        Guid hostId,
        ClusterRequest request,
        OfflinePackage package,
        IReadOnlyList<string> mounted,
        HostCommand? registries,
        List<Host> all,
        HashSet<string> guarded,
        CancellationToken cancellationToken
    )
    {
        // One command reads facts and network, with what the inventory knows. If that has changed, the part for the network runs again.
        var expected = all.Find(h => h.Id == hostId) is { } known ? NetworkCommand(request, known, all, guarded) : null;
        var (host, answer) = await hosts.ProbeAsync(hostId, expected, cancellationToken);
        var reading = new PreflightReading(host);
        if (host.LastError is not null || host.Facts is null)
        {
            return reading;
        }

        try
        {
            // Uses the connection that has just read the facts.
            await using var session = await sessions.OpenAsync(host, cancellationToken);
            if (request.RoleOf(hostId) == NodeRole.ControlPlane)
            {
                var result = await session.RunAsync(EtcdDiskScript.For(request.Settings.DataDirectory), cancellationToken);
                reading = reading with { EtcdDiskSync = EtcdDiskScript.Parse(host.Name, result) };
                if (mounted.Count > 0)
                {
                    result = await session.RunAsync(MountedPathsScript.For(mounted), cancellationToken);
                    reading = reading with { MissingPaths = MountedPathsScript.Parse(mounted, result) };
                }
            }

            foreach (var ip in SharedIp.All.Where(ip => ip.IsSharedBy(request, hostId)))
            {
                if (ClusterMember.AddressOf(host, request) is { } own)
                {
                    var (sentence, script) = (
                        FloatingIpMessages.ReadUse(ip.AddressIn(request.Settings)!),
                        FloatingIpUse.Script(ip, request.Settings, own)
                    );
                    var result = await session.RunAsync(new(sentence, script, TimeSpan.FromSeconds(30)), cancellationToken);
                    reading = reading with { SharedIps = [.. reading.SharedIps, (ip, FloatingIpUse.Parse(host.Name, result))] };
                }
            }

            if (request.Settings.DataDirectory is { } directory)
            {
                var script = DataDirectory.Examine(directory, ContainerRuntimes.Of(package.Manifest.Runtime), request.RoleOf(hostId));
                var command = new HostCommand(DataDirectoryMessages.Examine(directory), script, TimeSpan.FromSeconds(30));
                var result = await session.RunAsync(command, cancellationToken);
                reading = reading with { DataDisk = DataDisk.Parse(host.Name, directory, result.Output) };
            }

            if (
                PortsCheck.Taken(host.Facts, request.RoleOf(hostId), Traefik.RunsOn(request, package, request.RoleOf(hostId)))
                is [_, ..] taken
            )
            {
                reading = reading with
                {
                    Listeners = PortListener.Parse(await session.RunAsync(PortListener.Command(taken), cancellationToken)),
                };
            }

            if (registries is not null)
            {
                var result = await session.RunAsync(registries, cancellationToken);
                reading = reading with { Registries = RegistryConflict.Parse((result with { Error = "" }).LastLine) };
            }

            if (NetworkCommand(request, host, all, guarded) is { } network)
            {
                if (answer is null || network.Script != expected?.Script)
                {
                    answer = await session.RunAsync(network, cancellationToken);
                }

                reading = reading with { Network = NetworkScript.Parse(host.Name, answer) };
            }
        }
        catch (HostException e)
        {
            host.LastError = e.Reason;
        }

        return reading;
    }

    // Null without registries, and after errors, because the script contains them.
    private static HostCommand? RegistriesCommand(ClusterRequest request, OfflinePackage package, List<FieldError> errors)
    {
        var (registries, runtime) = (request.Settings.Registries ?? [], ContainerRuntimes.Of(package.Manifest.Runtime).Registries);
        errors.AddRange(RegistryRules.Check(registries, runtime));
        return registries.Count > 0 && errors.Count == 0 ? RegistryConflict.Command(runtime, registries) : null;
    }

    // Null if the host has no known address for other nodes.
    private static HostCommand? NetworkCommand(ClusterRequest request, Host host, List<Host> all, HashSet<string> guarded) =>
        host.Facts is not null && ClusterMember.AddressOf(host, request) is { } address
            ? NetworkScript.For(request, host, address, all, guarded)
            : null;

    private static PreflightRow Judge(
        PreflightReading reading,
        OfflinePackage package,
        ClusterRequest request,
        List<Host> all,
        Dictionary<string, NetworkReading> networks
    )
    {
        var host = reading.Host;
        if (host.LastError is not null || host.Facts is null)
        {
            var error = host.LastError ?? PreflightMessages.FactsMissing;
            var unreachable = PreflightChecks.Access.Found(PreflightMessages.Unreachable).Fails(error) with
            {
                // The error names its host.
                Cause = error
                    .English.Replace(host.Address, "", StringComparison.OrdinalIgnoreCase)
                    .Replace(host.Name, "", StringComparison.OrdinalIgnoreCase),
            };
            var skipped = PreflightChecks.OfFacts.Select(c => c.Skipped(PreflightMessages.NotChecked) with { Verdict = Verdict.Warning });
            return new(host.Id, host.Name, [unreachable, .. skipped]);
        }

        List<Host> others = [.. all.Where(h => h.Id != host.Id)];
        var subject = new PreflightSubject(host, host.Facts.WithToolsOfPanel(), request.RoleOf(host.Id), package, request, others)
        {
            EtcdDiskSync = reading.EtcdDiskSync,
            MissingPaths = reading.MissingPaths,
            Registries = reading.Registries,
            DataDisk = reading.DataDisk,
            SharedIps = reading.SharedIps,
            Network = reading.Network,
            Networks = networks,
            Listeners = reading.Listeners,
            DownMembers = reading.DownMembers,
        };
        return new(host.Id, host.Name, [PreflightChecks.Access.Found("root"), .. PreflightChecks.OfFacts.Select(c => c.Judge(subject))])
        {
            Fixed = [.. PreflightChecks.All.Where(c => host.Facts.Fixes.Contains(c.Key))],
        };
    }
}

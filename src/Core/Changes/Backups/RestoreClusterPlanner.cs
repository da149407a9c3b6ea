using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Plans;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Changes;

internal sealed class RestoreClusterPlanner(PlannerServices services)
    : ChangePlanner<RestoreCluster>(DeploymentKind.Restore, "backup.restore")
{
    /// <summary>The risk that users accept to take nodes over from another panel.</summary>
    public const string TakeOver = "take-over";

    /// <summary>The risk that users accept to let all nodes join again with the package's runtime.</summary>
    public const string PackagedRuntime = "runtime-of-package";

    private const int MaxNamed = 50;

    private Task<(Backup Backup, BackupArchive Archive, long Snapshot)>? _backup;

    public override Message? Confirms => BackupChangeMessages.Restoring;

    protected override Task ValidateAsync(Cluster cluster, RestoreCluster change, CancellationToken cancellationToken) =>
        ReadBackupAsync(cluster, change, cancellationToken);

    protected override Task<Plan> PlanAsync(Cluster cluster, RestoreCluster change, CancellationToken cancellationToken) =>
        PlanAsync(cluster, change, keepsNodes: true, cancellationToken);

    private async Task<Plan> PlanAsync(Cluster cluster, RestoreCluster change, bool keepsNodes, CancellationToken cancellationToken)
    {
        var (backup, archive, snapshot) = await ReadBackupAsync(cluster, change, cancellationToken);
        var then = archive.Manifest.SpecIn(await services.Hosts.ListAsync(cancellationToken));
        var reading = services.Health.ReadAsync(cluster, null, cancellationToken);
        var before = services.Time.GetUtcNow();
        var found = await ReadNodesAsync(cluster.Spec, cancellationToken);
        var health = await reading;
        var present = cluster.Spec;

        bool IsUnchanged(ClusterMember node) => keepsNodes && IsIn(then, node) && found[node].IsIn(archive.Manifest, node, before);
        var nodes = Sort(cluster, change, found, IsUnchanged) with
        {
            WithQuorum = health is { HasQuorum: true, ForeignEtcd: null }
                ? BackUpClusterPlanner.WithQuorum(present, [.. health.Etcd.Select(e => e.Member)])
                : null,
        };

        if (present.Adopted is not null && (nodes.Cleaned.Count > 0 || change.MasterHostIds.Count > 0 || nodes.Kept.Masters().Count == 0))
        {
            var changed = change.MasterHostIds.Count > 0 ? [] : nodes.Cleaned.Select(n => n.NodeName).ToList();
            throw new ConflictException(AdoptionMessages.RestoresOnlyInPlace(cluster.Name, changed));
        }

        // A panel that knows the cluster only from a backup lacks the masters that have joined since.
        var unknown = health.StrangeMembers(present).Where(m => m.Healthy).ToList();
        if (unknown.Count > 0)
        {
            throw new ConflictException(BackupChangeMessages.UnknownMastersRun(unknown.Select(m => $"{m.Name} ({m.PeerUrl})")));
        }

        await ThrowUnlessLostAsync(health, nodes.Stopped, cancellationToken);

        // Workers that do not respond can neither be cleaned nor join again.
        var lost = present
            .Members.Where(m =>
                !found.ContainsKey(m)
                && (m.Role == NodeRole.ControlPlane || !IsIn(then, m) || then.Version != present.Version || !keepsNodes)
            )
            .ToList();
        var leaving = change.MasterHostIds.Count > 0 ? present.ControlPlane.Union(lost).ToList() : lost;
        var builds = nodes.Kept.Masters().Count == 0;
        if (!builds || nodes.WithQuorum is not null)
        {
            // Kept masters have the backup's version, whatever the record says. The backup that undoes the restore needs the edits too.
            var running = builds ? present : present with { Version = then.Version };
            present = await BackUpClusterPlanner.WithEditsAsync(services, change, running, cancellationToken);
        }

        var remaining = LeavingMembers.Without(present, leaving, [.. lost.Select(m => m.HostId)]);
        var spec = await SettingsAsync(change, remaining, archive, then, nodes, cancellationToken);
        var input = await InputAsync(change, spec, nodes, cancellationToken);
        if (input.Spec.Runtime != spec.Runtime && nodes.Kept.Count > 0)
        {
            AcceptedRisks.Require([new(PackagedRuntime, RestoreWarnings.AboutRuntime(spec, input.Spec))], change);
            return await PlanAsync(cluster, change, keepsNodes: false, cancellationToken);
        }

        nodes = nodes with
        {
            Added = [.. input.Spec.Members.Except(present.Members)],
            ServerNames = archive.Master.OtherServerNames(input.Spec with { Members = then.Members }),
            PrivilegedNamespaces = await ReadPrivilegedAsync(input.Spec, nodes.WithQuorum, cancellationToken),
        };
        await ThrowIfPathMissingAsync(input.Spec, nodes, builds ? archive.Master : null, cancellationToken);
        var check = new RejoinCheck(services.Members, input) { Snapshot = builds ? snapshot : 0 };
        var (withRoom, unread) = await check.RunAsync(input.Spec.Members.Intersect(nodes.Cleaned), change, cancellationToken);
        await check.CheckSpaceAsync(nodes.Added.Take(1), change, cancellationToken);
        nodes = nodes with { WithRoom = withRoom };
        var (withAddresses, withoutAddress) = await RestoredAddresses.CheckAsync(input.Spec, nodes, services.Members, cancellationToken);
        input = input.With(withAddresses);
        var files = archive.Master.OwnerFiles.Select(f => f.Path).Except(SettingFiles.Paths(input.Spec)).ToList();
        var images = (then.Images ?? [])
            .Where(i => input.Spec.Images?.Any(p => p.Name == i.Name && services.Images.PathOf(p) is not null) != true)
            .ToList();
        return RestorePlan.Build(input, present, backup, then, nodes) with
        {
            Warning = ChangesMessages.Together(
                RestoreWarnings.Of(backup, present, input.Spec, nodes, lost, EtcdRecovery.Warning(health)),
                builds && files.Count > 0 ? BackupChangeMessages.FilesOfBackup(files.Take(MaxNamed)) : null,
                input.Spec.Runtime == spec.Runtime ? null : RestoreWarnings.AboutRuntime(spec, input.Spec),
                images.Count > 0 ? ImageMessages.NotRestored(images.Select(i => i.Name)) : null,
                withoutAddress,
                builds && input.Spec.LoadBalancerIps is { } ranges ? MetalLbMessages.AnnouncesAfterRestore(ranges) : null,
                unread
            ),
        };
    }

    // A file can be large and far away, so validation and plan read it once.
    private Task<(Backup Backup, BackupArchive Archive, long Snapshot)> ReadBackupAsync(
        Cluster cluster,
        RestoreCluster change,
        CancellationToken cancellationToken
    ) => _backup ??= OpenBackupAsync(cluster, change, cancellationToken);

    private async Task<(Backup, BackupArchive, long)> OpenBackupAsync(
        Cluster cluster,
        RestoreCluster change,
        CancellationToken cancellationToken
    )
    {
        cluster.ThrowUnlessReady();
        var backup = await services.Backups.FindAsync(change.BackupId, cancellationToken)
            ?? throw new InvalidInputException("backup", BackupMessages.BackupMissing);
        if (backup.ClusterId != cluster.Id)
        {
            throw new InvalidInputException("backup", BackupChangeMessages.OtherCluster(backup.FileName, cluster.Name));
        }

        var snapshot = 0L;
        var archive = await services.Backups.ReadArchiveAsync(backup.Id, MeasureAsync, cancellationToken);
        return (backup, archive, snapshot);

        Task MeasureAsync(Stream content, long length)
        {
            snapshot = length;
            return content.CopyToAsync(Stream.Null, cancellationToken);
        }
    }

    // A host that joins again keeps its files. Earlier backups lack files outside of kubeadm's folders, and all lack sockets.
    private async Task ThrowIfPathMissingAsync(
        ClusterSpec spec,
        RestoredNodes nodes,
        MasterInBackup? backup,
        CancellationToken cancellationToken
    )
    {
        var needed = spec
            .ControlPlane.Except(nodes.Kept)
            .ToDictionary(
                m => m,
                m => ComponentPaths.NeededWithVolumes(spec, spec.Version, m).Where(p => backup?.Brings(p) != true).ToList()
            );
        var missing = await NewPaths.FindMissingAsync(needed, services.Members, cancellationToken);
        if (missing.Count > 0)
        {
            throw new ConflictException(
                Message.Join(" ", missing.Select(m => BackupChangeMessages.PathMissing(m.Master.HostName, m.Path)))
            );
        }
    }

    // Without an API, the restore only names the pods that lack a label.
    private async Task<IReadOnlyList<string>> ReadPrivilegedAsync(
        ClusterSpec spec,
        ClusterMember? master,
        CancellationToken cancellationToken
    )
    {
        if (master is null || !HardenedSettings.EnforcesBaseline(spec))
        {
            return [];
        }

        var read = await services.Members.RunAsync(
            [master],
            HardeningMessages.ReadPods,
            _ => PodSecurity.PrivilegedScript,
            PodSecurity.Namespaces,
            cancellationToken
        );
        return read[0].Answer ?? [];
    }

    private static bool IsIn(ClusterSpec then, ClusterMember node) =>
        then.Members.Any(m => (m.NodeName, m.Address, m.Role) == (node.NodeName, node.Address, node.Role));

    // The hosts that respond.
    private async Task<Dictionary<ClusterMember, NodeSince>> ReadNodesAsync(ClusterSpec spec, CancellationToken cancellationToken)
    {
        var read = await services.Members.RunAsync(
            spec.Members,
            BackupChangeMessages.ReadNode,
            _ => NodeSince.Script(spec),
            (node, result) => HostAnswer.Read(node.HostName, BackupChangeMessages.NodeState, result.Output, NodeSince.Parse),
            cancellationToken
        );
        return read.Where(r => r.Answer is not null).ToDictionary(r => r.Member, r => r.Answer!);
    }

    private RestoredNodes Sort(
        Cluster cluster,
        RestoreCluster change,
        Dictionary<ClusterMember, NodeSince> found,
        Func<ClusterMember, bool> isUnchanged
    )
    {
        var taken = found.Keys.FirstOrDefault(n => found[n].Owner is [_, var other] && other != cluster.Id.ToString());
        if (taken is not null)
        {
            throw new ConflictException(BackupChangeMessages.HostOfOtherCluster(taken.HostName));
        }

        var foreign = found.Keys.Where(n => found[n].Owner is [var panel, _] && panel != services.Panel.Id.ToString()).ToList();
        if (foreign.Count > 0 && !change.Accepted.Contains(TakeOver))
        {
            var risk = new Risk(TakeOver, BackupChangeMessages.TakeOver(PlanMessages.Names(foreign)));
            throw new ConflictException(risk.What + " " + BackupChangeMessages.AcceptTakeOver(TakeOver)) { Risks = [risk] };
        }

        var kept = found.Keys.Where(isUnchanged).Where(n => n.Role == NodeRole.Worker || change.MasterHostIds.Count == 0).ToList();
        return new()
        {
            Kept = kept,
            Cleaned = [.. found.Keys.Except(kept)],
            Stopped = found.Keys.Where(n => found[n].Kubelet is not null).Masters(),
            Foreign = foreign,
        };
    }

    // A master that only the panel cannot reach would go on as a second cluster.
    private async Task ThrowUnlessLostAsync(HostsHealth health, IReadOnlyList<ClusterMember> witnesses, CancellationToken cancellationToken)
    {
        if (EtcdRecovery.WhyNotLost(health) is { } why)
        {
            throw new ConflictException(why);
        }

        if (witnesses is [var witness, ..])
        {
            await services.ThrowIfUnreadRespondAsync(health, witness, cancellationToken);
        }
    }

    // Kept masters have the present settings in their files. Built ones get those of the backup, which suit its version and its Secrets.
    private async Task<ClusterSpec> SettingsAsync(
        RestoreCluster change,
        ClusterSpec present,
        BackupArchive archive,
        ClusterSpec then,
        RestoredNodes nodes,
        CancellationToken cancellationToken
    )
    {
        var path = archive.Manifest.EncryptionFile;
        var kept = nodes.Kept.Masters();
        if (kept.Count > 0)
        {
            var encryptionOfBackup = path is null ? null : archive.OnMaster(path);
            await services.Encryption.ThrowUnlessReadableAsync(kept, encryptionOfBackup, change, cancellationToken);
            return present with { Members = [.. kept, .. present.Members.Except(kept)], HasKeptMasters = false };
        }

        // The owner's flags have become settings only with the take-over, and the workers know only the panel's endpoint.
        then = then.Adopted is null ? then : present with { Version = then.Version };
        then = MasterInBackup.Settings(then, path) ?? throw new ConflictException(BackupChangeMessages.EncryptionNotInSettings(path!));
        return archive.WithSecrets(then) with
        {
            Members = present.Members,
            NotCleaned = present.NotCleaned,
            HasKeptMasters = false,
            // The present setting suits the present members, among which there may be no worker.
            WorkloadsOnMasters = present.WorkloadsOnMasters,
            // Clients use the present addresses, and the backup's may belong to other hosts by now.
            FloatingIp = present.FloatingIp,
            GatewayIp = present.GatewayIp,
            // Workers that are kept have the present images, registries and proxy.
            Images = present.Images,
            Registries = present.Registries,
            ImageProxy = present.ImageProxy,
        };
    }

    private async Task<PlanInput> InputAsync(
        RestoreCluster change,
        ClusterSpec spec,
        RestoredNodes nodes,
        CancellationToken cancellationToken
    )
    {
        // After a change of the runtime, the package of the backup's version can have the other one.
        var package = await services.Joining.PackageAsync(spec, cancellationToken);
        if (
            package?.Manifest.Runtime is { } packaged
            && packaged != spec.Runtime
            && (change.MasterHostIds.Count > 0 || !await KeepRuntimeAsync(spec, nodes.Cleaned, cancellationToken))
        )
        {
            spec = spec with { Runtime = packaged };
        }

        if (change.MasterHostIds.Count > 0)
        {
            return await services.Joining.ExtendAsync(
                change.ClusterId,
                spec,
                change.MasterHostIds,
                [],
                change.Addresses,
                new Dictionary<Guid, string>(),
                cancellationToken
            );
        }

        if (!spec.ControlPlane.Any())
        {
            throw new InvalidInputException("masters", BackupChangeMessages.NoMasterLeft);
        }

        if (nodes.Cleaned.Count == 0)
        {
            return new(change.ClusterId, spec, null);
        }

        if (package is null)
        {
            throw new InvalidInputException([ClusterSpecBuilder.NoPackage(spec)]);
        }

        if (package.Obstacle is { } obstacle)
        {
            throw new InvalidInputException("package", obstacle);
        }

        return new(change.ClusterId, spec with { PackageId = package.Id }, package);
    }

    private async Task<bool> KeepRuntimeAsync(ClusterSpec spec, IReadOnlyList<ClusterMember> nodes, CancellationToken cancellationToken)
    {
        var read = await services.Members.ReadAllAsync(
            nodes,
            (node, session) => RejoiningHost.ReadAsync(spec, node, session, cancellationToken),
            cancellationToken
        );
        var hosts = read.Select(r => r.Answer ?? throw new ConflictException(r.Error!.Reason));
        return hosts.All(host => host.KeepsRuntime(spec));
    }
}

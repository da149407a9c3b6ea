using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Preflight;

namespace ClusterPanel.Core.ClusterFiles;

/// <summary>Compares a file with the panel's record of its cluster. It contacts no host.</summary>
public sealed class FileComparer(
    IClusterStore clusters,
    IDeploymentStore deployments,
    IHostStore hosts,
    IPackageStore packages,
    IImageStore images,
    IBackupStore backups,
    TimeProvider time
)
{
    /// <exception cref="InvalidInputException">The file is invalid, or changes what cannot change.</exception>
    /// <exception cref="ConflictException">The record does not say what the cluster is, because a deployment has not succeeded.</exception>
    internal async Task<FileComparison> CompareAsync(ApplyRequest request, CancellationToken cancellationToken)
    {
        var file = new ClusterFile(request.File);
        var all = await clusters.ListAsync(cancellationToken);
        var cluster = all.FirstOrDefault(c => c.Name == file.Name && c.Status != ClusterStatus.Removed);
        cluster?.ThrowIfAdopted();
        var inventory = await hosts.ListAsync(cancellationToken);
        var listed = new FileHosts(file, inventory, cluster?.Spec).Find();
        InvalidInputException.ThrowIfAny([
            .. from other in all
            where other != cluster
            from host in listed
            where host.Host is not null && other.Spec.Holds(host.Host.Id)
            select file.At(host.Path, ClusterFileMessages.HostInOtherCluster(host.Name, other.Name)),
        ]);
        if ((cluster is null || request.Prune) && listed.All(h => h.Role == NodeRole.Worker))
        {
            throw file.Invalid("spec.masters", ClusterFileMessages.MastersMissing);
        }

        var newImages = (file.Spec.Images ?? []).ExceptBy(cluster?.Spec.Images?.Select(i => i.Name) ?? [], ImageName.Full);
        InvalidInputException.ThrowIfAny([.. ImageRules.Unknown(newImages, images.List()).Select(e => file.At("spec.images", e))]);
        try
        {
            if (cluster is null)
            {
                return await CreationAsync(file, listed, request, cancellationToken);
            }

            var nodes = new NodeChanges(file, cluster, listed, request);
            var comparison = await ChangesAsync(file, cluster, nodes, request, cluster.Spec.ArchitectureIn(inventory), cancellationToken);
            return ScheduleChange(file, await backups.GetScheduleAsync(cluster.Id, cancellationToken)) is { } schedule
                ? comparison with
                {
                    Changes = [.. comparison.Changes, schedule],
                }
                : comparison;
        }
        catch (InvalidInputException e)
        {
            throw file.Locate(e);
        }
    }

    /// <summary>The request for a new cluster, with those hosts and that package of the file that the panel has.</summary>
    internal async Task<(ClusterRequest Request, FilePackages Packages)> RequestAsync(
        ClusterFile file,
        IReadOnlyList<FileHost> listed,
        Guid id,
        IReadOnlyDictionary<string, byte[]>? secrets,
        CancellationToken cancellationToken
    )
    {
        var architecture = listed.Select(h => h.Host?.Facts?.Architecture).FirstOrDefault(a => a is not null);
        var choice = new FilePackages(file, await packages.ListAsync(cancellationToken), architecture);
        var package = choice.ForCreation();
        var masters = listed.Count(h => h.Role == NodeRole.ControlPlane);
        var defaults = ClusterDefaults.For(package, file.Spec.CniManifest, masters, listed.Count - masters);
        var request = new ClusterRequest
        {
            ClusterId = id,
            Name = file.Name,
            PackageId = package?.Id,
            CniManifest = file.Spec.CniManifest,
            AddOns = file.Spec.AddOns ?? [],
            WithoutAddOns = file.Spec.WithoutAddOns ?? [],
            Images = file.Spec.Images ?? [],
            Settings = FileSettings.Read(file, defaults.Settings, secrets, defaults.Hardening),
        };
        return (FileHosts.Choose(request, listed), choice);
    }

    /// <summary>The schedule that a file gives a new cluster, or null for the default.</summary>
    internal BackupSchedule? FirstSchedule(ClusterFile file, Guid clusterId) =>
        file.Spec.Backups is null ? null : Schedule(file, BackupSchedule.Default(clusterId, isSimulator: false));

    private BackupSchedule Schedule(ClusterFile file, BackupSchedule now)
    {
        var cron = (file.Spec.Backups?.Cron ?? now.Cron)?.Trim();
        var wanted = now with { Cron = cron == "" ? null : cron, TimeZone = file.Spec.Backups?.TimeZone ?? now.TimeZone };
        InvalidInputException.ThrowIfAny([.. wanted.Check(time.GetUtcNow()).Select(e => file.At($"spec.backups.{e.Field}", e.Message))]);
        return wanted;
    }

    private FileChange? ScheduleChange(ClusterFile file, BackupSchedule now)
    {
        var wanted = file.Spec.Backups is null ? now : Schedule(file, now);
        return Line(wanted).SequenceEqual(Line(now))
            ? null
            : new("backups", ApplyMessages.ScheduleBackups, FileChange.Lines(Line(now), Line(wanted))) { Schedule = wanted };

        static string[] Line(BackupSchedule schedule) => schedule.Cron is null ? [] : [$"cron: {schedule.Cron} ({schedule.TimeZone})"];
    }

    private async Task<FileComparison> CreationAsync(
        ClusterFile file,
        IReadOnlyList<FileHost> listed,
        ApplyRequest apply,
        CancellationToken cancellationToken
    )
    {
        var (request, choice) = await RequestAsync(file, listed, apply.NewClusterId, apply.Secrets, cancellationToken);
        var package = request.PackageId is { } id ? await packages.FindAsync(id, cancellationToken) : null;
        InvalidInputException.ThrowIfAny([
            .. ClusterRequestRules.Check(request),
            .. LoadBalancerRules.CheckRanges(request.Settings),
            .. SettingsRules.CheckTexts(request.Settings, package?.Manifest.Version ?? choice.Lowest),
        ]);
        var shown = file.Spec with
        {
            Version = package?.Manifest.Version.ToString() ?? choice.Version,
            Package = package?.FileName,
            AddOns = package is null ? file.Spec.AddOns : FileSettings.Some(request.AddOnsFrom(package.Manifest)),
            PodSubnet = request.Settings.PodSubnet,
            ServiceSubnet = request.Settings.ServiceSubnet,
            Ssh = null,
            Masters = null,
            Workers = null,
        };
        var lines = listed.Select(NodeChanges.Line).Concat(YamlOutput.Write(ClusterFile.Fields(shown)).TrimEnd().Split('\n'));
        var change = new FileChange("create", DeploymentKind.CreateCluster.Text(file.Name), FileChange.Lines([], lines))
        {
            Joining = request,
            Schedule = FirstSchedule(file, request.ClusterId),
        };
        return new(file, request.ClusterId, null, [change], listed, choice.Builds, []);
    }

    private async Task<FileComparison> ChangesAsync(
        ClusterFile file,
        Cluster cluster,
        NodeChanges nodes,
        ApplyRequest request,
        string? architecture,
        CancellationToken cancellationToken
    )
    {
        var stopped = await FindStoppedAsync(cluster, nodes, cancellationToken);
        var choice = new FilePackages(file, await packages.ListFittingAsync(cluster.Spec, hosts, cancellationToken), architecture);
        var wanted = (ClusterSpec)FileSettings.Read(file, cluster.Spec with { Members = nodes.Members }, request.Secrets);
        var settings = new SettingChanges(
            file,
            cluster,
            await new SettingSecrets(clusters).IdentifyAsync(cluster.Id, wanted, cancellationToken),
            choice
        );
        FileChange?[] changes =
        [
            // No master can join, and none restart, while a member of etcd is dead.
            nodes.RemoveDeadMasters(),
            // New nodes make room for the pods of those that are drained.
            nodes.Add(),
            .. nodes.Label(wanted.WorkloadsOnMasters),
            settings.ServerNames(),
            settings.FloatingIp(),
            settings.Quota(),
            // A flag that the next version lacks must go before the upgrade.
            settings is { NeedNewVersion: false, NeedMetalLb: false }
                ? settings.Settings()
                : null,
            settings.Upgrade(request),
            settings is { NeedNewVersion: true, NeedMetalLb: false } ? settings.Settings() : null,
            settings.Images(),
            settings.AddOns(),
            settings.NeedMetalLb ? settings.Settings() : null,
            settings.GatewayIp(),
            nodes.RemoveOthers(),
        ];
        if (stopped is not null && changes.All(c => c is null))
        {
            changes =
                stopped.Kind == DeploymentKind.ChangeSettings
                    ? [settings.Again()]
                    : throw new ConflictException(ApplyMessages.ChangeIncomplete(stopped.Kind.Text(cluster.Name)));
        }

        return new(
            file,
            cluster.Id,
            cluster,
            [.. changes.OfType<FileChange>()],
            nodes.Joining,
            choice.Builds,
            [.. new[] { nodes.Note, settings.Note }.OfType<Message>()]
        );
    }

    // The record has new members from the start of their deployment, so it would match a file that the cluster does not.
    private async Task<Deployment?> FindStoppedAsync(Cluster cluster, NodeChanges nodes, CancellationToken cancellationToken)
    {
        var current = await deployments.FindCurrentAsync(cluster.Id, cancellationToken);
        if (current is { IsFinished: false } && current.Kind.ChangesSpec())
        {
            throw new ConflictException(current.InTheWay);
        }

        cluster.ThrowIfIncomplete();
        if (current is not { CanRetry: true } || !current.Kind.ChangesSpec())
        {
            return null;
        }

        var attempts = await deployments.ListAttemptsAsync(current.Id, cancellationToken);
        List<string> absent =
        [
            .. from stage in (await deployments.ReadPlanAsync(current.Id, cancellationToken)).Joins()
            from host in stage.Hosts.Select(h => h.Member)
            where !nodes.Leaves(host) && !attempts.Any(a => (a.Stage, a.HostId, a.Status) == (stage.Key, host.HostId, StepStatus.Succeeded))
            select host.HostName,
        ];
        return absent.Count > 0 ? throw new ConflictException(ApplyMessages.JoinIncomplete(current.Kind.Text(cluster.Name), absent))
            : attempts.Count > 0 ? current
            : null;
    }
}

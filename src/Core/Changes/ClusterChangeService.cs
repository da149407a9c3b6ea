using ClusterPanel.Core.Access;
using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Preflight;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Changes;

/// <summary>Plans and starts changes of existing clusters.</summary>
public sealed class ClusterChangeService
{
    private readonly IAccess _access;
    private readonly IDeploymentStore _store;
    private readonly IClusterStore _clusters;
    private readonly IHostStore _hosts;
    private readonly QueueingService _queue;
    private readonly PlannerServices _services;
    private readonly IClusterApi _api;

    /// <summary>Creates the service, and what its planners share.</summary>
    public ClusterChangeService(
        IAccess access,
        IDeploymentStore store,
        IClusterStore clusters,
        IClusterApi api,
        HostsHealthService health,
        IHostStore hosts,
        MemberReader members,
        IPackageStore packages,
        IImageStore images,
        QueueingService queue,
        EditWatch edits,
        BackupVault backups,
        IBackupStore backupStore,
        PanelIdentity panel,
        TimeProvider time
    )
    {
        _access = access;
        _store = store;
        _clusters = clusters;
        _hosts = hosts;
        _queue = queue;
        _api = api;
        var running = new RunningCluster(api, health);
        _services = new PlannerServices(
            new SettingSecrets(clusters),
            running,
            new JoiningMembers(running, members, hosts, packages),
            new LeavingMembers(health),
            new UpgradePath(hosts, packages),
            health,
            members,
            hosts,
            clusters,
            store,
            edits,
            backups,
            backupStore,
            panel,
            new FoundClusterReader(members, hosts, clusters, time),
            images,
            time
        );
    }

    /// <summary>The code of the conflict with which <see cref="StartAsync"/> refuses a plan that has changed.</summary>
    public static string PlanOutdatedCode => ChangesMessages.ChangePlanOutdated.Code!;

    /// <summary>Computes the plan of a change. Stores nothing and changes no host.</summary>
    /// <exception cref="InvalidInputException">A field is invalid.</exception>
    /// <exception cref="ConflictException">
    /// The state of the cluster does not allow the change, or another deployment of it is not finished.
    /// </exception>
    /// <exception cref="AccessDeniedException">The caller lacks the role.</exception>
    public async Task<PlanPreview> PreviewAsync(ClusterChange change, CancellationToken cancellationToken)
    {
        await RequireAsync(change, cancellationToken);
        var (cluster, preview) = await PlanAsync(change, cancellationToken);
        // These findings are no part of the plan, because its hash would change with the cluster's pods and the hosts' files.
        var placement = new Lazy<Task<PodPlacement>>(() => _api.ReadPlacementAsync(cluster, cancellationToken));
        var absence = Absence.In(preview.Plan);
        var whatIf = absence is not null
            ? new WhatIfReader(_services.Health).ReadAsync(cluster, absence, placement.Value, cancellationToken)
            : null;
        var drained = DrainNode.EvictedIn(preview.Plan);
        var (drainWarning, risks) = await DrainPreview.CheckAsync(_services.Members, cluster.Spec, drained, cancellationToken);
        var waiting = await WaitingPods.WarnAsync(change, absence, () => placement.Value);
        return preview with
        {
            Warnings = [.. preview.Warnings, .. drainWarning?.Lines() ?? [], .. waiting],
            Risks = [.. await DataLosses.FindAsync(change, preview.Plan, () => placement.Value), .. risks],
            WhatIf = whatIf is null ? null : await whatIf,
        };
    }

    /// <summary>Stores a deployment. A panel process starts to run it within two seconds.</summary>
    /// <param name="change">The request for which the plan was shown.</param>
    /// <param name="planHash">Hash of the plan that the user saw.</param>
    /// <exception cref="InvalidInputException">A field is invalid.</exception>
    /// <exception cref="ConflictException">The plan has changed, or another deployment of the cluster is not finished.</exception>
    public async Task<Deployment> StartAsync(ClusterChange change, string planHash, CancellationToken cancellationToken)
    {
        var actor = await RequireAsync(change, cancellationToken);
        InvalidInputException.ThrowIfAny(change.Start?.Window?.Check() ?? []);
        var (cluster, preview) = await PlanAsync(change, cancellationToken);
        if (preview.Hash != planHash)
        {
            throw new ConflictException(ChangesMessages.ChangePlanOutdated);
        }

        await DataLosses.RequireAcceptedAsync(change, preview.Plan, () => _api.ReadPlacementAsync(cluster, cancellationToken));
        await ConfirmAsync(actor, change, cancellationToken);
        var plan = preview.Plan.Accepting(change.AcceptedWarnings) with { Start = change.Start };
        return await QueueAsync(actor, change, cluster, plan, null, cancellationToken);
    }

    /// <summary>Stores the deployment of a backup. It changes nothing in the cluster, so nobody has to approve its plan.</summary>
    /// <exception cref="ConflictException">The cluster cannot be backed up now.</exception>
    public async Task<Deployment> BackUpAsync(Guid clusterId, CancellationToken cancellationToken)
    {
        var change = new BackUpCluster(clusterId);
        var actor = await RequireAsync(change, cancellationToken);
        var (cluster, preview) = await PlanAsync(change, cancellationToken);
        return await QueueAsync(actor, change, cluster, preview.Plan, null, cancellationToken);
    }

    /// <summary>Requests the user's password if the change needs it.</summary>
    internal Task ConfirmAsync(Actor actor, ClusterChange change, CancellationToken cancellationToken) =>
        change.NewPlanner(_services).WhatToConfirm(change) is { } act
            ? _access.ConfirmAsync(actor, act, cancellationToken)
            : Task.CompletedTask;

    /// <summary>Stores the deployment of an approved plan, unless the cluster has changed since it was read.</summary>
    internal Task<Deployment> QueueAsync(
        Actor actor,
        ClusterChange change,
        Cluster cluster,
        Plan plan,
        Guid? id,
        CancellationToken cancellationToken
    )
    {
        var planner = change.NewPlanner(_services);
        return _queue.ChangeAsync(
            actor,
            cluster,
            planner.Kind,
            plan with
            {
                NeedsPassword = planner.WhatToConfirm(change) is not null,
            },
            planner.Action,
            planner.AuditedCommand(change),
            id,
            cancellationToken
        );
    }

    /// <summary>Stores a deployment that no user has asked for, with this ID.</summary>
    /// <exception cref="ConflictException">The state of the cluster does not allow it, or the ID is taken.</exception>
    internal async Task StartAsPanelAsync(ClusterChange change, Guid id, CancellationToken cancellationToken)
    {
        var (cluster, preview) = await PlanAsync(change, cancellationToken);
        await QueueAsync(Actor.Panel, change, cluster, preview.Plan, id, cancellationToken);
    }

    /// <summary>The package of the spec's version, for a cluster without a master that could report the running version.</summary>
    /// <exception cref="InvalidInputException">No such package is registered.</exception>
    internal async Task<OfflinePackage> PackageAsync(ClusterSpec spec, CancellationToken cancellationToken) =>
        await _services.Joining.PackageAsync(spec, cancellationToken)
        ?? throw new InvalidInputException([ClusterSpecBuilder.NoPackage(spec)]);

    /// <summary>The package for additional nodes. It has the version that the cluster currently runs.</summary>
    /// <exception cref="InvalidInputException">No such package is registered.</exception>
    /// <exception cref="ConflictException">The cluster is not ready or cannot be read.</exception>
    /// <exception cref="AccessDeniedException">The caller lacks the role.</exception>
    public async Task<OfflinePackage> PackageAsync(Guid clusterId, CancellationToken cancellationToken)
    {
        await _access.RequireAsync(Role.Operator, cancellationToken);
        var spec = await _services.Running.ReadSpecAsync(await _clusters.RequireAsync(clusterId, cancellationToken), cancellationToken);
        return await PackageAsync(spec, cancellationToken);
    }

    /// <summary>The packages whose add-ons the cluster can get, its own first.</summary>
    /// <exception cref="ConflictException">The cluster is not ready or cannot be read.</exception>
    /// <exception cref="AccessDeniedException">The caller lacks the role.</exception>
    public async Task<IReadOnlyList<OfflinePackage>> PackagesWithAddOnsAsync(Guid clusterId, CancellationToken cancellationToken)
    {
        await _access.RequireAsync(Role.Operator, cancellationToken);
        var spec = await _services.Running.ReadSpecAsync(await _clusters.RequireAsync(clusterId, cancellationToken), cancellationToken);
        return [.. (await _services.Joining.FittingPackagesAsync(spec, cancellationToken)).Where(p => p.Manifest.AddOns.Count > 0)];
    }

    /// <summary>Why a member is unreachable, or null if it responds. Removals and replacements check the same.</summary>
    /// <exception cref="ConflictException">The cluster no longer exists, or the host is no longer a member.</exception>
    /// <exception cref="AccessDeniedException">The caller lacks the role.</exception>
    public async Task<string?> WhyUnreachableAsync(Guid clusterId, Guid hostId, CancellationToken cancellationToken)
    {
        await _access.RequireAsync(Role.Operator, cancellationToken);
        var member = (await _clusters.RequireAsync(clusterId, cancellationToken)).Spec.Members.FirstOrDefault(m => m.HostId == hostId)
            ?? throw new ConflictException(ChangesMessages.HostNotMember);
        return (await _services.Health.ReachAsync([member], cancellationToken))[0].Why?.ToString();
    }

    private async Task<Actor> RequireAsync(ClusterChange change, CancellationToken cancellationToken)
    {
        var actor = await _access.RequireAsync(Role.Operator, cancellationToken);
        var role = change.NewPlanner(_services).NeededRole(change);
        return role > Role.Operator ? await _access.RequireAsync(role, cancellationToken) : actor;
    }

    private async Task<(Cluster Cluster, PlanPreview Preview)> PlanAsync(ClusterChange change, CancellationToken cancellationToken)
    {
        var cluster = await _clusters.RequireAsync(change.ClusterId, cancellationToken);
        var current = await _store.FindCurrentAsync(cluster.Id, cancellationToken);
        if (current is { IsFinished: false })
        {
            throw new ConflictException(current.InTheWay);
        }

        var planner = change.NewPlanner(_services);
        if (!planner.Kind.SuitsAdopted())
        {
            cluster.ThrowIfAdopted();
        }

        var accepted = AcceptedRisks.Of(change);
        await planner.ValidateAsync(cluster, change, cancellationToken);
        var record = await CaughtUpRecord.ReadAsync(_services, cluster, change, planner.Kind, cancellationToken);
        cluster = cluster.With(record.Spec);
        var plan = await planner.PlanAsync(cluster, change, record, cancellationToken);
        plan = await new BackupBeforeChange(_services).CheckAsync(plan, change, cancellationToken);
        // Outside a change of settings, the difference consists of the kept edits by hand.
        var difference = SettingsDifference.Of(record.Recorded, plan.Spec);
        plan = plan with
        {
            Accepted = accepted,
            Difference = difference is { Length: > 0 } ? difference : plan.Difference,
            Warning = record.Notices.Count == 0 ? plan.Warning : ChangesMessages.Together([.. record.Notices, plan.Warning]),
        };
        plan = MissingArchives.Check(plan, planner.Kind, change, _services.Images);
        plan = await LeftBehind.AnnounceAsync(cluster, plan, _clusters, cancellationToken);
        await _services.Encryption.CheckAsync(cluster, planner.Kind, plan, cancellationToken);
        await PullGuard.CheckAsync(_services, record, change, plan, cancellationToken);
        await PlainIngresses.CheckAsync(_services, cluster, change, plan, cancellationToken);
        var masters = plan.Spec.ControlPlane.Count();
        var advice = masters == cluster.Spec.ControlPlane.Count() ? null : MasterCount.Advice(masters);
        var replacedWarning = planner.Kind.SupersedesStopped() ? WarningAboutSuperseded(current, cluster) : null;
        var added = plan
            .Spec.Members.ExceptBy(cluster.Spec.Members.Select(m => (m.HostId, m.Address)), m => (m.HostId, m.Address))
            .ToList();
        var inventory = added.Count > 0 ? await _hosts.ListAsync(cancellationToken) : [];
        var notice = added.Count > 0 ? KubernetesReleases.Notice(plan.Spec.Version) : null;
        var mixed = CgroupCheck.Mixed(plan.Spec.Members, inventory);
        Message?[] warnings = [replacedWarning, notice, mixed, advice, plan.Warning];
        var preview = new PlanPreview(plan)
        {
            Warnings =
            [
                .. warnings.SelectMany(w => w?.Lines() ?? []),
                .. PanelOnNode.Warnings(plan, _services.Panel.Server),
                .. EarlierEndpoint.Warnings(cluster.Spec, plan.Spec),
            ],
            ClaimedAddresses = MemberRules.ClaimedAddresses(added, inventory),
        };
        return (cluster, preview);
    }

    private static Message? WarningAboutSuperseded(Deployment? current, Cluster cluster) =>
        current switch
        {
            { IsHalfway: true } => ChangesMessages.StoppedDeploymentReplaced(current.Kind, cluster),
            { Status: DeploymentStatus.Waiting } => ChangesMessages.WaitingDeploymentOutdated(current.Kind, cluster),
            _ => null,
        };
}

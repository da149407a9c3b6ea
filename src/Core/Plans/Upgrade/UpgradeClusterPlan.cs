using System.Globalization;
using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Edits;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Runtime;
using ClusterPanel.Core.Steps;
using ClusterPanel.Core.Upgrades;

namespace ClusterPanel.Core.Plans;

/// <summary>
/// Upgrades a cluster, over several minor versions if necessary. For each version, it runs the checks, sends package and images to all
/// hosts while nothing changes, and saves snapshots of etcd. Then it upgrades one master after the other, each removed from the workers'
/// load balancers in the meantime, and the workers in a wave. Each node is verified in its turn, and the next version starts
/// only after the whole cluster was verified.
/// </summary>
public static class UpgradeClusterPlan
{
    /// <summary>Computes the plan.</summary>
    /// <param name="clusterId">ID of the cluster.</param>
    /// <param name="current">The current cluster.</param>
    /// <param name="packages">The packages, one for each version, in order.</param>
    /// <param name="masters">All masters. The one with etcd's leader comes last.</param>
    /// <param name="workers">All workers, in the order in which they start.</param>
    /// <param name="wave">How many workers are upgraded together.</param>
    /// <param name="drain">How nodes are drained.</param>
    /// <param name="edits">What happens to edits by hand.</param>
    /// <param name="backsUp">True if the upgrade begins with a backup.</param>
    /// <param name="parts">What the last package updates beside Kubernetes, or null.</param>
    public static Plan Build(
        Guid clusterId,
        ClusterSpec current,
        IReadOnlyList<OfflinePackage> packages,
        IReadOnlyList<ClusterMember> masters,
        IReadOnlyList<ClusterMember> workers,
        WorkerWave wave,
        DrainOptions drain,
        EditHandling? edits = null,
        bool backsUp = false,
        PartsUpdate? parts = null
    )
    {
        var stages = new List<Stage>();
        if (backsUp)
        {
            stages.AddRange(BackUpPlan.Build(clusterId, new(BackupOrigin.BeforeUpgrade, current), masters[0]).Stages);
        }

        var milestones = new List<Milestone>();
        foreach (var (hop, package) in packages.Index())
        {
            var isLastHop = hop == packages.Count - 1;
            var update = isLastHop && parts is not null ? parts : new([], [], false, null);
            var spec = update.In(current) with { Version = package.Manifest.Version, PackageId = package.Id };
            // At the end, etcd's leadership is with the first master. It is therefore the last one of the next version.
            IReadOnlyList<ClusterMember> order = [.. masters.Skip(hop % masters.Count), .. masters.Take(hop % masters.Count)];
            var part = Stages(new PlanInput(clusterId, spec, package), order, workers, wave, drain, edits, update);
            edits = edits is null ? null : edits with { Values = [], Undone = [] };
            stages.AddRange(packages.Count == 1 ? part : part.Select(s => Of(hop, spec, s)));
            milestones.Add(new(stages.Count, spec));
        }

        return new Plan(PlanMessages.UpgradeCluster(current, packages), stages, milestones[^1].Spec)
        {
            Milestones = milestones.Count == 1 ? null : [.. milestones.SkipLast(1)],
        };
    }

    private static IEnumerable<Stage> Stages(
        PlanInput input,
        IReadOnlyList<ClusterMember> masters,
        IReadOnlyList<ClusterMember> workers,
        WorkerWave wave,
        DrainOptions drain,
        EditHandling? edits,
        PartsUpdate update
    )
    {
        var all = input.Spec.Members;
        var plan = new PlanBuilder(input);
        // The checks must see the kept edits.
        plan.Then(mayPause: true).CheckEdits(edits, masters, isUpgrade: true).Suffixed("-to-store").When(edits?.Values.Count > 0);
        plan.StoreEdits(edits, masters[0]);
        plan.Run(new CheckClusterForUpgrade()).On(masters[0]).OneByOne();
        plan.Run(new CheckHostForUpgrade()).On(all);

        plan.Then().SendPackageTo(all);
        plan.Run(new ImportImages()).On(all);
        // A conflict with the owner's files would otherwise show only on a drained node.
        plan.Run(new ConfigureRegistries()).On(all).OneByOne().When(ConfigureRegistries.IsNeeded(input.Spec));
        plan.WriteMissingFiles(masters);
        plan.Run(new CheckSettings(), SettingsCheck.Upgrade).On(all);
        plan.CheckRuntimes(update);

        // From here on, the deployment does not pause until all masters have the new version.
        // Edits by hand are checked last, because somebody can make them during a pause.
        plan.Then(mayPause: true).CheckEdits(edits, all, isUpgrade: true);
        plan.Then().Run(new SnapshotBeforeUpgrade()).On(masters).OneByOne();
        plan.MoveStrayManifests(edits);
        plan.RevertDnsImage(edits, masters[0]);
        plan.Then().Run(new ConfigureUpgrade()).On(masters[0]).OneByOne();
        plan.HideKubeadmAddOns(masters[0]);
        plan.Then().UpgradeMasters(masters, drain, edits, update);
        plan.Then().ListAllMasters().On(workers);
        // Only kubeadm 1.21 labels existing masters (kubernetes/kubeadm#2375). 1.24 adds its new taint only where it finds the old one.
        plan.SwitchWorkloads(masters, when: input.Spec is { WorkloadsOnMasters: true, Version.Minor: 21 });
        var knowsValidity = KubeadmApi.KnowsValidity(input.Spec.Version);
        plan.Then().Run(new ConfigureUpgrade()).On(masters[0]).OneByOne().Named("configure-upgrade-validity").When(knowsValidity);
        // The version of kubeadm's configuration that knows the validity is also the first that can disable add-ons.
        plan.Run(new StoreSettings())
            .On(masters[0])
            .Suffixed("-add-ons")
            .When(knowsValidity && !KubeadmAddOn.All.All(a => a.IsIn(input.Spec)));

        plan.ThenUpgradeWorkers(workers, wave, drain, edits, update);

        plan.Then().UpdateKubectl().On(masters);
        plan.Harden(all);
        // Again, because later turns and the hardening can have disturbed a node since its own turn.
        plan.Run(new VerifyNode()).On(all);
        plan.Run(new UnpinOldImages()).On(all).When(ImagePins.ExistIn(input.Spec));
        plan.Run(new VerifyUpgrade()).On(masters);
        plan.ThenSpreadDns();
        plan.UpdateAddOns(update, optional: true);
        plan.Then().FreeDisks(all);
        return plan.Stages();
    }

    private static void UpgradeMasters(
        this PlanBuilder plan,
        IReadOnlyList<ClusterMember> masters,
        DrainOptions drain,
        EditHandling? edits,
        PartsUpdate update
    )
    {
        if (EtcdUpdate.In(plan.Input.Package.Manifest) is not null)
        {
            foreach (var master in masters)
            {
                plan.Then().Unlist(master, $"etcd-lists-without-{master.HostName}");
                plan.Then().Run(new UpdateEtcd()).InTurnOf(master);
            }
        }

        foreach (var master in masters)
        {
            plan.ThenUpgradeMaster(master, masters, drain, edits, update);
        }
    }

    private static void ThenUpgradeMaster(
        this PlanBuilder plan,
        ClusterMember master,
        IReadOnlyList<ClusterMember> masters,
        DrainOptions drain,
        EditHandling? edits,
        PartsUpdate update
    )
    {
        var updatesRuntime = update.Nodes.Contains(master);
        var ofRuntime = plan.RuntimeWork(update, drain);
        // UpgradeNode drains and uncordons the master itself. Only an update of the runtime needs an earlier drain.
        var work = new TurnWork
        {
            Prepare = Prepare,
            Limits = updatesRuntime ? ofRuntime.Limits : null,
            Drain = updatesRuntime ? ofRuntime.Drain : null,
            Change = Upgrade,
            Uncordons = false,
        };
        var stages = plan.ThenTurnOf(master, work);
        if (updatesRuntime)
        {
            stages.GatewayMove.Named(UpdatePartsPlan.GatewayMoveKey(master));
        }

        void Prepare(Turn turn)
        {
            turn.Add(plan.CheckEdits(edits, [master], isUpgrade: true)).When(master != masters[0]);
            turn.Add(plan.Then().Run(new MoveDnsPods())).When(plan.Input.Spec.Members.Count > 1);
        }

        void Upgrade(Turn turn)
        {
            // Before kubeadm writes the configuration of the next kubelet, because the update can restart the present one.
            turn.Add(plan.UpdateRuntime(update)).When(updatesRuntime);
            plan.ThenUpgradeControlPlane(master, masters);
            plan.MoveFrom(SharedIp.Gateway, master).Suffixed(turn.Suffix).When(updatesRuntime);
            turn.Add(plan.Run(new UpgradeNode(), drain));
        }
    }

    private static void ThenUpgradeControlPlane(this PlanBuilder plan, ClusterMember master, IReadOnlyList<ClusterMember> masters)
    {
        var nextLeader = master == masters[^1] ? masters[0] : masters[^1];
        plan.Then().Run(new UpgradeControlPlane(), new ControlPlaneUpgrade(master == masters[0], nextLeader.Address)).InTurnOf(master);
        // kubeadm replaces its add-ons with the first master, and from 1.28 on with the last.
        var replacesAddOns = plan.Input.Spec.Version.IsAtLeast(1, 28) ? masters[^1] : masters[0];
        if (master == replacesAddOns)
        {
            plan.PatchKubeadmAddOns(master, isUpgrade: true);
        }

        plan.KeepEtcdRunning().InTurnOf(master);
        plan.Run(new KeepCertificateValidity()).InTurnOf(master);
    }

    private static void ThenUpgradeWorkers(
        this PlanBuilder plan,
        IReadOnlyList<ClusterMember> workers,
        WorkerWave wave,
        DrainOptions drain,
        EditHandling? edits,
        PartsUpdate update
    )
    {
        var work = new TurnWork
        {
            Limits = new(wave.MaxUnavailable),
            Change = Upgrade,
            Uncordons = false,
        };
        var stages = plan.ThenWaveOf(workers, wave, work);
        stages.Entry.Named("cordon-workers").Titled(PlanMessages.CordonWorkers);
        stages.Verification.Suffixed("-workers");

        void Upgrade(Turn turn)
        {
            plan.CheckEdits(edits, workers, isUpgrade: true).Suffixed("-workers");
            // UpgradeNode drains and uncordons a worker itself. Only an update of the runtime needs an earlier drain.
            plan.Run(new DrainNode(), drain).On(update.Nodes.Workers()).AtOnce(wave.AtOnce);
            plan.UpdateRuntime(update).On(update.Nodes.Workers()).AtOnce(wave.AtOnce);
            turn.Add(plan.Run(new UpgradeNode(), drain)).Named("upgrade-workers").Titled(PlanMessages.UpgradeWorkers);
        }
    }

    // Keys are unique in a plan, and each version has the same stages. The number is in front, because some keys end with the name of a
    // host, which can itself end with a number.
    private static Stage Of(int hop, ClusterSpec spec, Stage stage)
    {
        return stage with
        {
            Key = OfHop(stage.Key),
            UndoneBy = stage.UndoneBy is { } undo ? OfHop(undo) : null,
            Title = PlanMessages.StageOfVersion(stage.Title, spec.Version),
        };

        string OfHop(string key) => hop == 0 ? key : string.Create(CultureInfo.InvariantCulture, $"{hop + 1}-{key}");
    }
}

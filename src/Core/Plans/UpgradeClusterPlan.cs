using System.Globalization;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Runtime;
using ClusterPanel.Core.Steps;
using ClusterPanel.Core.Upgrades;
using static ClusterPanel.Core.Plans.PlanStages;

namespace ClusterPanel.Core.Plans;

/// <summary>
/// Upgrades a cluster, over several minor versions if necessary. For each version, it runs the checks, sends package and images to all
/// hosts while nothing changes, and saves snapshots of etcd. Then it upgrades one master after the other, each removed from the workers'
/// load balancers in the meantime, and the workers in a wave. The next version starts only after this one was verified.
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
    public static Plan Build(
        Guid clusterId,
        ClusterSpec current,
        IReadOnlyList<OfflinePackage> packages,
        IReadOnlyList<ClusterMember> masters,
        IReadOnlyList<ClusterMember> workers,
        WorkerWave wave,
        DrainOptions drain
    )
    {
        var stages = new List<Stage>();
        var milestones = new List<Milestone>();
        foreach (var (hop, package) in packages.Index())
        {
            var spec = current with { Version = package.Manifest.Version, PackageId = package.Id };
            // At the end, etcd's leadership is with the first master. It is therefore the last one of the next version.
            IReadOnlyList<ClusterMember> order = [.. masters.Skip(hop % masters.Count), .. masters.Take(hop % masters.Count)];
            var part = Stages(new PlanInput(clusterId, spec, package), order, workers, wave, drain);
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
        DrainOptions drain
    )
    {
        var all = input.Spec.Members;
        return
        [
            .. AfterPause(
                Together(On(input, [masters[0]], new CheckClusterForUpgrade(), OneByOne), On(input, all, new CheckHostForUpgrade(), Wide))
            ),
            .. Together(
                On(input, all, new SendPackage(), Transfers),
                On(input, all, new ImportImages(), Wide),
                On(input, all, new CheckSettings(), Wide, arguments: SettingsCheck.Upgrade)
            ),
            // From here on, the deployment does not pause until all masters have the new version.
            // The static pods are checked last, because somebody can edit them or kubeadm's configuration during a pause.
            .. AfterPause(Together(On(input, masters, new CheckStaticPodsForUpgrade(), Wide))),
            .. Together(
                On(input, masters, new SnapshotBeforeUpgrade(), OneByOne),
                On(input, [masters[0]], new ConfigureUpgrade(), OneByOne)
            ),
            .. EtcdUpdate.In(input.Package.Manifest) is null ? [] : masters.SelectMany(m => UpdateEtcdOf(input, m)),
            .. masters.SelectMany((_, index) => UpgradeMaster(input, masters, index, drain)),
            .. masters.Count == 1 ? [] : Together(Lists(input, workers, ListsWithAll, PlanMessages.ListAllMasters)),
            .. Together(
                On(
                    input,
                    KubeadmApi.KnowsValidity(input.Spec.Version) ? [masters[0]] : [],
                    new ConfigureUpgrade(),
                    OneByOne,
                    "configure-upgrade-validity"
                )
            ),
            .. InWave(
                Together(
                    On(input, workers, new EnterMaintenance(), wave.AtOnce, "cordon-workers", new MaintenanceLimits(wave.MaxUnavailable))
                        is { } cordon
                        ? cordon with
                        {
                            Title = PlanMessages.CordonWorkers,
                            Effect = StageEffect.Cordons,
                        }
                        : null,
                    On(input, workers, new UpgradeNode(), wave.AtOnce, "upgrade-workers", drain) is { } upgrade
                        ? upgrade with
                        {
                            Title = PlanMessages.UpgradeWorkers,
                        }
                        : null
                ),
                wave
            ),
            .. Together(
                On(input, masters, new ConfigureKubectl(), Wide),
                On(input, all, new VerifyNode(), Wide),
                On(input, ImagePins.ExistIn(input.Spec) ? all : [], new UnpinOldImages(), Wide),
                On(input, masters, new VerifyUpgrade(), Wide)
            ),
        ];
    }

    // An API server uses only the etcd of its own master.
    private static IEnumerable<Stage> UpdateEtcdOf(PlanInput input, ClusterMember master) =>
        [
            .. input.Spec.ControlPlane.Count() == 1
                ? []
                : Together(ListsWithout(input, master, $"etcd-lists-without-{master.HostName}", ListsWithAll)),
            .. Together(On(input, [master], new UpdateEtcd(), OneByOne, $"update-etcd-{master.HostName}")),
        ];

    // Clients would notice that its API server restarts, so the workers' load balancers skip it.
    private static IEnumerable<Stage> UpgradeMaster(PlanInput input, IReadOnlyList<ClusterMember> masters, int index, DrainOptions drain)
    {
        var master = masters[index];
        var upgrade = new ControlPlaneUpgrade(index == 0, masters[index == masters.Count - 1 ? 0 : masters.Count - 1].Address);
        return
        [
            .. Together(
                On(input, input.Spec.Members.Count > 1 ? [master] : [], new MoveDnsPods(), OneByOne, $"move-dns-pods-{master.HostName}")
            ),
            .. masters.Count == 1 ? [] : Together(ListsWithout(input, master, $"lists-without-{master.HostName}", ListsWithAll)),
            .. Together(
                On(input, [master], new UpgradeControlPlane(), OneByOne, $"upgrade-control-plane-{master.HostName}", upgrade),
                On(
                    input,
                    input.Spec.Version.Release.RestartsEtcdOnAlarm ? [master] : [],
                    new RelaxEtcdProbes(),
                    OneByOne,
                    $"etcd-probes-{master.HostName}"
                ),
                On(input, [master], new KeepCertificateValidity(), OneByOne, $"keep-certificate-validity-{master.HostName}"),
                On(input, [master], new UpgradeNode(), OneByOne, $"upgrade-node-{master.HostName}", drain)
            ),
        ];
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

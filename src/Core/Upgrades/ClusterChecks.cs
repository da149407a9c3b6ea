using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.PodNetworks;

namespace ClusterPanel.Core.Upgrades;

/// <summary>The checks that a cluster must pass before an upgrade, read through one of its masters.</summary>
internal static class ClusterChecks
{
    private const string NodesKey = "nodes",
        EtcdKey = "etcd",
        RestoredKey = "restored",
        NetworkKey = "pod-network",
        ConfigurationKey = "configuration",
        ObjectsKey = "objects",
        PodsKey = "pods";

    // Before, kubeadm refuses an upgrade while any kubelet is more than one minor version older than the new version. Since then, it allows
    // three, one version later than Kubernetes itself: https://github.com/kubernetes/kubernetes/pull/120825
    private const int MinorOfWiderSkew = 29;

    /// <summary>The commands that read the cluster on a master.</summary>
    /// <param name="version">The new version.</param>
    /// <param name="before">The minor version before the upgrade.</param>
    public static IReadOnlyList<PlannedCommand> Commands(KubernetesVersion version, int before)
    {
        var (apis, resources) = RemovedObjects.Between(before, version.Minor);
        return
        [
            NodeVersions.Command(NodesKey),
            PlannedCommand.Read(EtcdKey, UpgradesMessages.ReadEtcd, EtcdHealthScript.Text),
            PlannedCommand.Read(RestoredKey, UpgradesMessages.CheckRestored, EtcdRestore.HasHappened),
            PlannedCommand.Read(NetworkKey, PodNetworkMessages.ReadRunning, RunningPodNetwork.Script),
            PlannedCommand.Read(
                ConfigurationKey,
                UpgradesMessages.ReadConfiguration,
                ShellScript.Text("cluster-configuration", ("KUBECTL", KubeadmText.Kubectl))
            ),
            PlannedCommand.Read(
                PodsKey,
                UpgradesMessages.ReadImmovablePods,
                ShellScript.Text("immovable-pods", ("KUBECTL", KubeadmText.Kubectl))
            ),
            .. resources.Count == 0
                ? []
                : new[]
                {
                    PlannedCommand.Read(
                        ObjectsKey,
                        UpgradesMessages.FindObjects(apis),
                        ShellScript.Text(
                            "removed-objects",
                            ("KUBECTL", KubeadmText.Kubectl),
                            ("RESOURCES", string.Join(' ', resources)),
                            ("APIS", string.Join(' ', apis))
                        )
                    ) with
                    {
                        Timeout = TimeSpan.FromMinutes(5),
                    },
                },
        ];
    }

    /// <summary>Reads the cluster and runs every check.</summary>
    /// <param name="input">The cluster in its new version, and its package.</param>
    /// <param name="members">The members that are upgraded.</param>
    /// <param name="master">The master that runs the commands.</param>
    /// <param name="commands">The result of <see cref="Commands"/>.</param>
    /// <param name="update">The patch of etcd that the upgrade installs first, or null.</param>
    /// <param name="read">Runs a command on the master.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <exception cref="HostException">The master does not respond, or its output is invalid.</exception>
    public static async Task<IReadOnlyList<Finding>> CheckAsync(
        PlanInput input,
        IReadOnlyList<ClusterMember> members,
        ClusterMember master,
        IReadOnlyList<PlannedCommand> commands,
        EtcdUpdate? update,
        CheckReader read,
        CancellationToken cancellationToken
    )
    {
        var spec = input.Spec;
        var nodes = NodeVersions.Parse(master.HostName, await ReadAsync(NodesKey));
        var etcd = await ReadTextAsync(EtcdKey, UpgradesMessages.EtcdState, EtcdHealthScript.Parse);
        var configuration = await ReadTextAsync(ConfigurationKey, UpgradesMessages.ClusterConfiguration, output =>
            ConfigurationChecks.Of(spec.Version, output)
        );
        var pods = await ReadTextAsync(PodsKey, UpgradesMessages.PodList, output => PodChecks.OfPods(spec, output));
        var objects = commands.Any(c => c.Key == ObjectsKey)
            ? await ReadTextAsync(ObjectsKey, UpgradesMessages.ObjectList, output => PodChecks.OfObjects(spec.Version, output))
            : UpgradeChecks.Objects.Found(UpgradesMessages.None);
        // Plans from earlier versions do not have these commands.
        var wasRestored = commands.Any(c => c.Key == RestoredKey) && (await ReadAsync(RestoredKey)).Output.Trim() == "yes";
        Finding[] network = commands.Any(c => c.Key == NetworkKey)
            ? [PodChecks.OfNetwork(input, await ReadTextAsync(NetworkKey, PodNetworkMessages.Running, RunningPodNetwork.Parse))]
            : [];
        return
        [
            OfPackage(input.Package),
            OfNodes(members, nodes),
            OfVersions(spec.Version, nodes),
            EtcdChecks.OfMembers(spec, etcd),
            EtcdChecks.OfAlarms(etcd),
            EtcdChecks.OfVersion(spec, etcd, wasRestored, update),
            .. configuration,
            objects,
            pods,
            .. network,
        ];

        async Task<CommandResult> ReadAsync(string key) =>
            await read(key, cancellationToken) is var result && result.Succeeded
                ? result
                : throw new CommandFailedException(
                    master.HostName,
                    commands.Single(c => c.Key == key).Sentence,
                    result.ExitCode,
                    result.FailureLines
                );

        async Task<T> ReadTextAsync<T>(string key, Message what, Func<string, T> parse) =>
            HostAnswer.Read(master.HostName, what, (await ReadAsync(key)).Output, parse);
    }

    private static Finding OfPackage(OfflinePackage package)
    {
        var manifest = package.Manifest;
        var missing = PackageImages.Missing(manifest.Version, manifest.Images, manifest.IsSimulator);
        var found = UpgradeChecks.Package.Found(package.FileName);
        return package.Obstacle is { } obstacle ? found.Fails(obstacle)
            : missing.Count > 0 ? found.Fails(UpgradesMessages.ImagesMissing).Affects(missing)
            : found;
    }

    // A worker that is down can be skipped while the deployment runs.
    private static Finding OfNodes(IReadOnlyList<ClusterMember> members, IReadOnlyList<NodeVersion> nodes)
    {
        var notReady = members.Where(m => !nodes.Any(n => n.Name == m.NodeName && n.Ready)).ToList();
        var found = UpgradeChecks.Nodes.Found(UpgradesMessages.NodesReady(members.Count - notReady.Count, members.Count));
        return notReady.Count == 0
            ? found
            : found
                .FailsOrWarns(notReady.Any(m => m.Role == NodeRole.ControlPlane), UpgradesMessages.RepairNodes)
                .Affects(notReady.Select(m => m.NodeName));
    }

    // Also nodes that were skipped, because kubeadm checks all.
    private static Finding OfVersions(KubernetesVersion version, IReadOnlyList<NodeVersion> nodes)
    {
        var oldest = version.Minor - (version.IsAtLeast(1, MinorOfWiderSkew) ? 3 : 1);
        var known = nodes.Where(n => n.Version is not null).ToList();
        var wrong = known.Where(n => n.Version! > version || n.Version!.Minor < oldest).ToList();
        var found = UpgradeChecks.Versions.Found(
            string.Join(", ", known.Select(n => n.Version!).Distinct().Order()),
            UpgradesMessages.VersionRange(oldest, version)
        );
        return wrong.Count == 0
            ? found
            : found.Fails(UpgradesMessages.UpgradeNodesFirst).Affects(wrong.Select(n => $"{n.Name} {n.Version}"));
    }
}

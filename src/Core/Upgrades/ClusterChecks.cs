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
    // Before, kubeadm refuses an upgrade while any kubelet is more than one minor version older than the new version. Since then, it allows
    // three, one version later than Kubernetes itself: https://github.com/kubernetes/kubernetes/pull/120825
    private const int MinorOfWiderSkew = 29;

    private static readonly ReadCommand ReadEtcd = new("etcd");
    private static readonly ReadCommand CheckRestored = new("restored");
    private static readonly ReadCommand ReadNetwork = new("pod-network");
    private static readonly ReadCommand ReadConfiguration = new("configuration");
    private static readonly ReadCommand ReadCorefile = new("corefile");
    private static readonly ReadCommand FindObjects = new("objects");

    /// <summary>The commands that read the cluster on a master.</summary>
    /// <param name="spec">The cluster in its new version.</param>
    /// <param name="before">The minor version before the upgrade.</param>
    public static IReadOnlyList<PlannedCommand> Commands(ClusterSpec spec, int before)
    {
        var (apis, resources) = RemovedObjects.Between(before, spec.Version.Minor);
        return
        [
            NodeVersions.Plan,
            ReadEtcd.Plan(UpgradesMessages.ReadEtcd, EtcdHealthScript.Text),
            CheckRestored.Plan(UpgradesMessages.CheckRestored, EtcdRestore.HasHappened),
            ReadNetwork.Plan(PodNetworkMessages.ReadRunning, RunningPodNetwork.Script),
            ReadConfiguration.Plan(
                UpgradesMessages.ReadConfiguration,
                ShellScript.Text("cluster-configuration", ("KUBECTL", KubeadmText.Kubectl))
            ),
            // The only node is not drained.
            DrainCheck.Plan(spec.Members.Count == 1 ? [] : spec.Members, before, isUpgrade: true),
            ReadCorefile.Plan(UpgradesMessages.ReadCorefile, ShellScript.Text("corefile-plugins", ("KUBECTL", KubeadmText.Kubectl))),
            .. resources.Count == 0
                ? []
                : new[]
                {
                    FindObjects.Plan(
                        UpgradesMessages.FindObjects(apis),
                        ShellScript.Text(
                            "removed-objects",
                            ("KUBECTL", KubeadmText.Kubectl),
                            ("RESOURCES", string.Join(' ', resources)),
                            ("APIS", string.Join(' ', apis))
                        ),
                        minutes: 5
                    ),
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
    /// <exception cref="HostException">The master does not respond, or its output is invalid.</exception>
    public static async Task<IReadOnlyList<Finding>> CheckAsync(
        PlanInput input,
        IReadOnlyList<ClusterMember> members,
        ClusterMember master,
        IReadOnlyList<PlannedCommand> commands,
        EtcdUpdate? update,
        CheckReader read
    )
    {
        var spec = input.Spec;
        var nodes = NodeVersions.Parse(master.HostName, await ReadAsync(NodeVersions.List));
        var etcd = await ReadTextAsync(ReadEtcd, UpgradesMessages.EtcdState, EtcdHealthScript.Parse);
        var configuration = await ReadTextAsync(ReadConfiguration, UpgradesMessages.ClusterConfiguration, output =>
            ConfigurationChecks.Of(spec.Version, output)
        );
        var pods = await ReadTextAsync(DrainCheck.Read, UpgradesMessages.PodList, output => PodChecks.CheckPods(spec, output));
        var objects = commands.Any(c => c.Key == FindObjects.Key)
            ? await ReadTextAsync(FindObjects, UpgradesMessages.ObjectList, output => PodChecks.CheckObjects(spec.Version, output))
            : UpgradeChecks.Objects.Found(UpgradesMessages.None);
        var wasRestored = (await ReadAsync(CheckRestored)).Output.Trim() == "yes";
        var network = PodChecks.CheckNetwork(input, await ReadTextAsync(ReadNetwork, PodNetworkMessages.Running, RunningPodNetwork.Parse));
        return
        [
            CheckPackage(input.Package),
            CheckNodes(members, nodes),
            CheckVersions(spec.Version, nodes),
            EtcdChecks.CheckMembers(spec, etcd),
            EtcdChecks.CheckAlarms(etcd),
            EtcdChecks.CheckVersion(spec, etcd, wasRestored, update),
            .. configuration,
            objects,
            pods,
            await ReadTextAsync(ReadCorefile, UpgradesMessages.ObjectList, PodChecks.CheckCorefile),
            network,
        ];

        async Task<CommandResult> ReadAsync(ReadCommand command) =>
            await read(command) is var result && result.Succeeded
                ? result
                : throw new CommandFailedException(
                    master.HostName,
                    commands.Single(c => c.Key == command.Key).Sentence,
                    result.ExitCode,
                    result.FailureLines
                )
                {
                    CommandKey = command.Key,
                };

        async Task<T> ReadTextAsync<T>(ReadCommand command, Message what, Func<string, T> parse) =>
            HostAnswer.Read(master.HostName, what, (await ReadAsync(command)).Output, parse);
    }

    private static Finding CheckPackage(OfflinePackage package)
    {
        var manifest = package.Manifest;
        var missing = PackageImages.Missing(manifest.Version, manifest.Images, manifest.IsSimulator);
        var found = UpgradeChecks.Package.Found(package.FileName);
        return package.Obstacle is { } obstacle ? found.Fails(obstacle)
            : missing.Count > 0 ? found.Fails(UpgradesMessages.ImagesMissing).Affects(missing)
            : found;
    }

    // A worker that is down can be skipped while the deployment runs.
    private static Finding CheckNodes(IReadOnlyList<ClusterMember> members, IReadOnlyList<NodeVersion> nodes)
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
    private static Finding CheckVersions(KubernetesVersion version, IReadOnlyList<NodeVersion> nodes)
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

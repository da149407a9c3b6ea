using System.Net;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Preflight;

namespace ClusterPanel.Core.Changes;

internal static class ChangesMessages
{
    private static readonly MessageCatalog Texts = new(nameof(ChangesMessages));

    private const int ShownAddresses = 10;

    public static Message ChangedMeanwhile => Texts.Get();

    public static Message ClusterNameTaken(string name) => Texts.Get([name]);

    public static Message NoPackageChosen => Texts.Get();

    public static Message DockerNotSupported(KubernetesVersion version) => Texts.Get([version]);

    public static Message NoMasterChosen => Texts.Get();

    public static Message PackageMissing(KubernetesVersion version) => Texts.Get([version]);

    public static Message RuntimeDiffers(RuntimeKind package, RuntimeKind cluster) => Texts.Get([package, cluster]);

    public static Message NoHostChosen => Texts.Get();
    public static Message ChosenHostMissing => Texts.Get();

    public static Message HostKeyNotApproved(Host host) => Texts.Get([host.Name]);

    public static Message HostNameHidden(Host host) => Texts.Get([host.Name, PreflightMessages.HostNameHidden]);

    public static Message FactsMissing(Host host) => Texts.Get([host.Name]);

    public static Message HostNameInvalid(Host host, string hostName) => Texts.Get([host.Name, hostName]);

    public static Message AddressMissing(Host host) => Texts.Get([host.Name, host.Address]);

    public static Message ChosenAddressMissing(Host host, string address) =>
        Texts.Get([
            host.Name,
            InputText.Shown(address),
            ClusterMember.AddressesOf(host.Facts!).Take(ShownAddresses).Select(a => a.Address),
        ]);

    public static Message HostHasTwoRoles(Host host) => Texts.Get([host.Name]);

    public static Message HostsShareName(IEnumerable<Host> hosts, string name) => Texts.Get([Names(hosts), name]);

    public static Message HostsShareAddress(IEnumerable<Host> hosts, string address) => Texts.Get([Names(hosts), address]);

    public static Message HostsShareMachineId(IEnumerable<Host> hosts) => PreflightMessages.MachineIdShared(Names(hosts));

    public static Message ArchitectureDiffers(Host host, string architecture, string needed) =>
        Texts.Get([host.Name, architecture, needed]);

    public static Message HostNameReserved(Host host, string hostName, Message owner) =>
        Texts.Get([host.Name, InputText.Shown(hostName), owner]);

    public static Message AddressReserved(Host host, string address) => Texts.Get([host.Name, address]);

    public static Message AddressOfApiServer(Host host, string address) => Texts.Get([host.Name, address]);

    public static Message NameOfWorker(string name, ClusterMember worker) => Texts.Get([name, worker.HostName]);

    public static Message AddressClaimed(Host host, ClusterMember member) => Texts.Get([host.Name, host.Address, member.Address]);

    public static Message AlreadyMember(Host host) => Texts.Get([host.Name]);

    public static Message HostNotCleaned(Host host) => Texts.Get([host.Name]);

    public static Message NodeNameTaken(Host host, ClusterMember member) => Texts.Get([host.Name, member.HostName, member.NodeName]);

    public static Message AddressTaken(Host host, ClusterMember member) => Texts.Get([host.Name, member.HostName, member.Address]);

    public static Message MachineIdTaken(Host host, Host member) => Texts.Get([host.Name, member.Name, PreflightMessages.CreateMachineId]);

    public static Message PodCidrTooSmall(IPNetwork pods, long room, int needed) => Texts.Get([pods, room, needed]);

    public static Message HostInPodCidr(Host host, string address, IPNetwork pods) => Texts.Get([host.Name, address, pods]);

    public static Message HostInServiceCidr(Host host, string address, IPNetwork services) => Texts.Get([host.Name, address, services]);

    public static Message VirtualIpInHostNetwork(Host host, IPNetwork network) => Texts.Get([network, host.Name]);

    public static Message IpvsUnavailable(string host) => Texts.Get([host]);

    public static Message NftablesUnavailable(string host) => Texts.Get([host]);

    public static Message NoLabelChanged => Texts.Get();

    public static Message LabelsInvalid(Host host, Message why) => Texts.Get([host.Name, why]);

    public static Message LoadBalancerRequested => Texts.Get();
    public static Message IpvsadmInstalled => Texts.Get();
    public static Message IpvsadmInPackage => Texts.Get();
    public static Message IpvsadmMissing => Texts.Get();
    public static Message KernelWithoutIpvs => Texts.Get();
    public static Message KubeProxyUsesNftables => Texts.Get();

    public static Message KubeProxyModeNotStable(KubernetesVersion version, KubeProxyMode mode) =>
        Texts.Get([version, mode.Text(), ListMessages.Or(version.Release.KubeProxyModes.Select(m => m.Text()))]);

    public static Message ImagesAlwaysPulled => Texts.Get();
    public static Message CreationPlanOutdated => Texts.Get();
    public static Message ChangePlanOutdated => Texts.Get();

    public static Message StoppedDeploymentReplaced(DeploymentKind kind, Cluster cluster) => Texts.Get([kind.Text(cluster.Name)]);

    public static Message WaitingDeploymentOutdated(DeploymentKind kind, Cluster cluster) => Texts.Get([kind.Text(cluster.Name)]);

    public static Message ClusterMissing => Texts.Get();

    public static Message ClusterUnreadable(Cluster cluster, Message? lostQuorum, Message error) =>
        Texts.Get([cluster.Name, lostQuorum is null ? "" : Texts.Variant("QuorumLost", [lostQuorum]), error]);

    public static Message ClusterRecreated(Cluster cluster, string endpoint) =>
        Texts.Get([cluster.Name, endpoint, cluster.Spec.ControlPlaneEndpoint]);

    public static Message ClusterNetworkInvalid(Cluster cluster) => Texts.Get([cluster.Name]);

    public static Message UpgradeIncomplete(Cluster cluster, KubernetesVersion version, NodeState master) =>
        Texts.Get([cluster.Name, version, master.Name, master.Version]);

    public static Message MasterNotAddable(Message why) => Texts.Get([why]);

    public static Message NodeReturned(ClusterMember added, NodeState node, ClusterMember left) =>
        Texts.Get([added.HostName, node.Name, left.HostName]);

    public static Message NodeNotManaged(ClusterMember added, NodeState node) => Texts.Get([added.HostName, node.Name, node.Address]);

    public static Message ChosenHostNotMember => Texts.Get();

    public static Message RoleDiffers(ClusterMember member, NodeRole expected) =>
        Texts.Get([member.HostName, Name(member.Role), Name(expected)]);

    public static Message DrainTimeoutInvalid => Texts.Get();

    public static Message HostNotPoweredOff(ClusterMember member) => Texts.Get([member.HostName]);

    public static Message HostUnreachable(ClusterMember member, Message why) => Texts.Get([member.HostName, why]);

    public static Message NoNodeChosen => Texts.Get();

    public static Message NoMasterLeft(int removed) => Texts.Get([removed == 1 ? Texts.Variant("One") : Texts.Variant("Several")]);

    public static Message PoweredOffNotRemoved => Texts.Get();
    public static Message LastMasterReplaced => Texts.Get();

    public static Message TwinLeavesFirst(ClusterMember old) => Texts.Get([old.HostName]);

    public static Message UnhealthyMasterLeavesFirst(ClusterMember old) => Texts.Get([old.HostName]);

    public static Message MasterNotReinstalled(ClusterMember? master) => Texts.Get([master?.HostName]);

    public static Message NodesNotOfReadyCluster(Cluster cluster) => Texts.Get([cluster.Name]);

    public static Message CertificateUnknown(string name, IEnumerable<string> names) => Texts.Get([InputText.Shown(name), names]);

    public static Message CertificateNotOnWorkers => Texts.Get();
    public static Message RecoveringEtcd => Texts.Get();

    public static Message LostMastersRespond(IReadOnlyList<ClusterMember> masters, ClusterMember survivor)
    {
        var names = string.Join(", ", masters.Select(m => m.HostName));
        return Texts.Get([survivor.HostName, names]);
    }

    public static Message EtcdHasQuorum(string master) => Texts.Get([master]);

    public static Message NoUpgradeChosen => Texts.Get();
    public static Message UpgradePackageUnsuitable => Texts.Get();

    public static Message PackageBetweenMissing(string version) => Texts.Get([version]);

    public static Message KubeadmResetsConfiguration(KubernetesVersion version) => Texts.Get([version]);

    public static Message DowngradeNotSupported(KubernetesVersion current, KubernetesVersion next) => Texts.Get([current, next]);

    public static Message VersionAlreadyRuns(KubernetesVersion version) => Texts.Get([version]);

    public static Message UpgradeToBeCompleted(KubernetesVersion version) => Texts.Get([version]);

    public static Message MinorSkipped(KubernetesVersion current, KubernetesVersion next) => Texts.Get([current, next, current.Minor + 1]);

    public static Message CgroupV1NotSupported(KubernetesVersion version) => Texts.Get([version]);

    public static Message WorkersAtOnceInvalid(int max) => Texts.Get([max]);

    public static Message MaxUnavailableInvalid(int max) => Texts.Get([max]);

    public static Message HostUnreadable => Texts.Get();
    public static Message RunningCommand => Texts.Get();
    public static Message NothingToMaintain => Texts.Get();

    public static Message CommandTimeoutInvalid(int max) => Texts.Get([max]);

    public static Message CommandInvalid(int max) => Texts.Get([max]);

    public static Message CommandLineReserved(string beginning) => Texts.Get([beginning]);

    public static Message HostNotMaintainable(ClusterMember node, Message why) => Texts.Get([node.HostName, why]);

    public static Message MasterNotMaintainable(ClusterMember master, Message why) => Texts.Get([master.HostName, why]);

    public static Message NodesUnavailable(IReadOnlyList<NodeState> nodes) => Texts.Get([nodes.Take(ShownAddresses).Select(n => n.Name)]);

    public static Message ApiInterrupted => Texts.Get();
    public static Message PodsStopWithHosts => Texts.Get();
    public static Message ResettingCluster => Texts.Get();

    public static Message ClusterAlreadyReset(Cluster cluster) => Texts.Get([cluster.Name]);

    public static Message AllHostsSkipped => Texts.Get();

    public static Message HostsNotLeft(Cluster cluster) => Texts.Get([cluster.Name]);

    public static Message HostNotLeft(Cluster cluster) => Texts.Get([cluster.Name]);

    public static Message HostReachable(ClusterMember host) => Texts.Get([host.HostName]);

    public static Message ListLeftovers => Texts.Get();
    public static Message HostNotMember => Texts.Get();
    public static Message NothingToRetry => Texts.Get();
    public static Message HostNotInPlan => Texts.Get();

    public static Message EtcdMemberNotRemoved(ClusterMember master) => Texts.Get([master.HostName]);

    public static Message MasterNotSkippable(ClusterMember master) => Texts.Get([master.HostName]);

    public static Message PanelRunsOnNode(ClusterMember node) => Texts.Get([node.NodeName]);

    public static Message PanelRestartsWithNode(ClusterMember node) => Texts.Get([node.NodeName]);

    public static Message HostNotForeign => Texts.Get();
    public static Message TakingOverHost => Texts.Get();
    public static Message NothingToApprove => Texts.Get();

    public static Message ApprovalByAnother(Deployment deployment) => Texts.Get([deployment.CreatedBy]);

    public static Message NoWindowToSkip => Texts.Get();

    public static Message NodeUnknown(string node, Cluster cluster) => Texts.Get([InputText.Shown(node), cluster.Name]);

    public static Message ServerNotInCertificate(string server, IEnumerable<string> servers) =>
        Texts.Get([InputText.Shown(server), servers]);

    public static Message KubeconfigMissing(Cluster cluster) => Texts.Get([cluster.Name]);

    public static Message DownloadingKubeconfig => Texts.Get();

    // Parts of the audit log's entries.
    public static Message AuditedCluster(Cluster cluster) => Texts.Get([cluster.Name]);

    public static Message AuditedNode(string node, Cluster cluster) => Texts.Get([node, cluster.Name]);

    public static Message AuditedHost(ClusterMember host, Cluster cluster) => Texts.Get([host.HostName, cluster.Name]);

    public static Message AuditedDeployment(Deployment deployment, Host? host)
    {
        var onHost = host is null ? "" : Texts.Variant("Host", [host.Name]);
        return deployment.Kind.Text(deployment.ClusterName) + onHost;
    }

    public static Message PlanStarted(Plan plan, string hash, string? command = null) =>
        Texts.Get([
            plan.Title,
            hash,
            (plan.Accepted is null ? null : Texts.Variant("Accepted", [plan.Accepted]))
                + (command is null ? null : Texts.Variant("Command", [command])),
        ]);

    public static Message AcceptedNamesInvalid(int max) => Texts.Get([max]);

    public static Message CheckNotAcceptable(string key) => Texts.Get([key]);

    private static Message Names(IEnumerable<Host> hosts) => ListMessages.And(hosts.Select(h => h.Name));

    private static Message Name(NodeRole role) => role == NodeRole.ControlPlane ? Texts.Variant("Master") : Texts.Variant("Worker");

    /// <summary>The warnings that are not null as <see cref="Message.Lines"/>, or null if all are.</summary>
    public static Message? Together(params Message?[] sentences) =>
        sentences.Any(s => s is not null) ? Message.Join("\n", sentences.OfType<Message>()) : null;

    public static Message ResumingDeployment => Texts.Get();

    public static Message NodeNotSkippable(string node) => Texts.Get([node]);
}

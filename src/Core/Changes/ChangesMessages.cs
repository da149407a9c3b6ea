using System.Globalization;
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
    private const int ShownAddresses = 10;

    public static string ClusterNameTaken(string name) => $"A cluster named \"{name}\" already exists. Choose another name.";

    public const string NoPackageChosen = "Choose an offline package. If there is none, register one on the Packages page.";

    public static string DockerNotSupported(KubernetesVersion version) =>
        $"The package contains Docker, which Kubernetes {version} does not support: "
        + "v1.24 and later need containerd. Choose another package.";

    public const string NoMasterChosen = "Choose at least one master. Three tolerate the loss of one.";

    public static string PackageMissing(KubernetesVersion version) =>
        $"The cluster runs Kubernetes {version}, but no package of that version is registered. Register one on the Packages page.";

    public static string RuntimeDiffers(RuntimeKind package, RuntimeKind cluster) =>
        $"The package contains {package}, but the cluster's nodes use {cluster}. "
        + "Register the package that the cluster was created from.";

    public const string NoHostChosen = "Choose at least one host to add.";

    public const string ChosenHostMissing = "A chosen host is no longer in the inventory. Choose again.";

    public static string HostKeyNotApproved(Host host) =>
        $"The host key of {host.Name} is not approved. Verify and approve it on the Hosts page.";

    public static string HostNameHidden(Host host) => $"{host.Name} cannot be a node. {PreflightMessages.HostNameHidden}";

    public static string FactsMissing(Host host) => $"The facts of {host.Name} have not been read. Refresh the host on the Hosts page.";

    public static string HostNameInvalid(Host host, string hostName) =>
        $"{host.Name} has the hostname \"{hostName}\", which cannot be a node name. Set a hostname of letters, digits and hyphens.";

    public static string AddressMissing(Host host) =>
        $"{host.Name} has no IPv4 address that other nodes could use: "
        + $"neither {host.Address} nor an address on its default route's interface.";

    public static string ChosenAddressMissing(Host host, string address) =>
        $"{host.Name} does not have the address {InputText.Shown(address)}. "
        + $"Choose another: {string.Join(", ", ClusterMember.AddressesOf(host.Facts!).Take(ShownAddresses).Select(a => a.Address))}.";

    public static string HostHasTwoRoles(Host host) => $"{host.Name} is selected as master and as worker. Choose one role.";

    public static string HostsShareName(IEnumerable<Host> hosts, string name) =>
        $"{Names(hosts)} have the same hostname \"{name}\". Node names must be unique: give each host its own.";

    public static string HostsShareAddress(IEnumerable<Host> hosts, string address) =>
        $"{Names(hosts)} have the same address {address}, but nodes use it to reach each other. "
        + "Choose another address for them, or give each host its own.";

    public static string HostsShareMachineId(IEnumerable<Host> hosts) => PreflightMessages.MachineIdShared(Names(hosts));

    public static string ArchitectureDiffers(Host host, string architecture, string needed) =>
        $"{host.Name} is {architecture}, but the package is for {needed}.";

    public static string HostNameReserved(Host host, string hostName, string owner) =>
        $"{host.Name} has the hostname \"{InputText.Shown(hostName)}\", which is {owner}. "
        + "Set a unique hostname: hostnamectl set-hostname.";

    public static string AddressReserved(Host host, string address) =>
        $"{host.Name} has the address {address}, which no other node can reach. "
        + "Add the host with the address that other nodes use to reach it.";

    public static string AddressOfApiServer(Host host, string address) =>
        $"{host.Name} has the address {address}, which the API server's certificate is for (extraSans). "
        + "Add the host with the address that other nodes use to reach it.";

    public static string NameOfWorker(string name, ClusterMember worker) =>
        $"{name} is also valid for worker {worker.HostName}, which could then impersonate the API server. "
        + "Choose another name, or remove the worker.";

    public static string AddressClaimed(Host host, ClusterMember member) =>
        $"{host.Name} is reached at {host.Address}, but reports {member.Address} as its address in the cluster. "
        + "Certificates are issued for that address.";

    public static string AlreadyMember(Host host) => $"{host.Name} is already a member of the cluster.";

    public static string HostNotCleaned(Host host) =>
        $"{host.Name} left the cluster but still has its files. Clean it first, on the cluster's page.";

    public static string NodeNameTaken(Host host, ClusterMember member) =>
        $"{host.Name} has the node name of {member.HostName}, \"{member.NodeName}\". "
        + $"Remove or replace {member.HostName} first, or give the new host a unique hostname.";

    public static string AddressTaken(Host host, ClusterMember member) =>
        $"{host.Name} has the address of {member.HostName}, {member.Address}. "
        + $"Remove or replace {member.HostName} first, or give the new host another address.";

    public static string MachineIdTaken(Host host, Host member) =>
        $"{host.Name} and {member.Name} have the same /etc/machine-id: one is a clone, or one host was added twice. "
        + PreflightMessages.CreateMachineId;

    public static string PodCidrTooSmall(IPNetwork pods, long room, int needed) =>
        $"The Pod CIDR {pods} has room for {room} nodes, a /24 each, but {needed} are needed. Choose a larger range.";

    public static string HostInPodCidr(Host host, string address, IPNetwork pods) =>
        $"{host.Name} has the address {address}, which is in the Pod CIDR {pods}. Choose another range.";

    public static string HostInServiceCidr(Host host, string address, IPNetwork services) =>
        $"{host.Name} has the address {address}, which is in the Service CIDR {services}. Choose another range.";

    public static string VirtualIpInHostNetwork(Host host, IPNetwork network) =>
        $"The virtual IP is in {network}, the network of {host.Name}. Choose an address outside of it.";

    public static string IpvsUnavailable(string host) =>
        $"{host} cannot balance with IPVS: it needs the kernel module ip_vs and the command ipvsadm (package ipvsadm).";

    public static string NftablesUnavailable(string host) =>
        $"{host} cannot balance with nftables: it needs the command nft (package nftables) and Linux 4.18 or later with "
        + "nf_tables NAT.";

    public const string NoLabelChanged = "Send at least one label or taint to set, such as disk=ssd, or to remove, such as disk-.";

    public static string LabelsInvalid(Host host, string why) => $"Labels and taints of {host.Name}: {why}";

    public const string LoadBalancerRequested = "chosen for this cluster";

    public const string IpvsadmInstalled = "its kernel has IPVS, and ipvsadm is installed";

    public const string IpvsadmInPackage = "its kernel has IPVS, and the package contains ipvsadm";

    public const string IpvsadmMissing = "its kernel has IPVS, but ipvsadm is missing";

    public const string KernelWithoutIpvs = "its kernel has no IPVS";

    public const string KubeProxyUsesNftables = "kube-proxy uses nftables, too";

    public static string KubeProxyModeNotStable(KubernetesVersion version, KubeProxyMode mode) =>
        $"Kubernetes {version} has no stable mode {mode.Text()} of kube-proxy. "
        + $"Choose {string.Join(" or ", version.Release.KubeProxyModes.Select(m => m.Text()))}.";

    public const string ImagesAlwaysPulled =
        "With AlwaysPullImages, nodes download the images of kube-proxy and cluster DNS. "
        + "Without access to their registry, the cluster does not work.";

    public const string CreationPlanOutdated =
        "Something changed since this plan was shown (a host's facts, its address or the package). Review the new plan and start again.";

    public const string ChangePlanOutdated =
        "The cluster or a host has changed since this plan was shown. Review the new plan and start again.";

    public static string StoppedDeploymentReplaced(DeploymentKind kind, Cluster cluster) =>
        $"\"{kind.Text(cluster.Name)}\" was stopped and can no longer be resumed after this.";

    public static string WaitingDeploymentOutdated(DeploymentKind kind, Cluster cluster) =>
        $"\"{kind.Text(cluster.Name)}\" waits. It will not start if this changes the cluster's nodes, version or settings.";

    public const string ClusterMissing = "This cluster no longer exists.";

    public static string ClusterUnreadable(Cluster cluster, string? lostQuorum, string error) =>
        $"Cluster {cluster.Name} cannot be read, so it cannot be changed. "
        + (lostQuorum is null ? "" : $"{lostQuorum} If the other masters are lost permanently, recover etcd on the cluster's page. ")
        + error;

    public static string ClusterRecreated(Cluster cluster, string endpoint) =>
        $"Cluster {cluster.Name} has the API endpoint {endpoint}, "
        + $"not {cluster.Spec.ControlPlaneEndpoint}: it was recreated without the panel.";

    public static string ClusterNetworkInvalid(Cluster cluster) =>
        $"Cluster {cluster.Name} has an invalid Pod CIDR, Service CIDR or DNS domain. "
        + "Correct podSubnet, serviceSubnet and dnsDomain in the ConfigMap kubeadm-config in kube-system.";

    public static string UpgradeIncomplete(Cluster cluster, KubernetesVersion version, NodeState master) =>
        $"Cluster {cluster.Name} is being upgraded: its configuration says {version}, "
        + $"but kubelet on master {master.Name} is {master.Version}. Complete the upgrade on all masters first. "
        + "If one of them is lost, remove it instead.";

    public static string MasterNotAddable(string why) => $"No master can be added now. {why}";

    public static string NodeReturned(ClusterMember added, NodeState node, ClusterMember left) =>
        $"{added.HostName} has the name or address of the Node {node.Name}, "
        + $"whose host {left.HostName} left the cluster and came back. Clean {left.HostName} first.";

    public static string NodeNotManaged(ClusterMember added, NodeState node) =>
        $"{added.HostName} has the name or address of the Node {node.Name} ({node.Address}), "
        + $"which the panel does not manage. Delete it first: kubectl delete node {node.Name}";

    public const string ChosenHostNotMember = "A chosen host is not a member of the cluster. Choose again.";

    public static string RoleDiffers(ClusterMember member, NodeRole expected) =>
        $"{member.HostName} is a {Name(member.Role)}, not a {Name(expected)}: choose it among the {Name(member.Role)}s.";

    public const string DrainTimeoutInvalid = "The drain timeout must be 1 to 120 minutes.";

    public static string HostNotPoweredOff(ClusterMember member) =>
        $"{member.HostName} is reachable, so it is not powered off. "
        + "Do not list it as powered off, so that it is drained and cleaned, or power it off.";

    public static string HostUnreachable(ClusterMember member, string why) =>
        $"{member.HostName} is unreachable: {why} Bring it back, or power it off and list it as powered off. "
        + "Its kubelet's certificate stays valid: while the host runs, so do its pods, and it would register again.";

    public const string NoNodeChosen = "Choose at least one node to remove.";

    public static string NoMasterLeft(int removed) =>
        (removed == 1 ? "This is the last master" : "These are all masters")
        + ", and a cluster needs at least one. To remove everything, reset the cluster.";

    public const string PoweredOffNotRemoved = "Send only nodes that you remove and that are powered off.";

    public const string LastMasterReplaced = "This is the last master. Add another one first, then remove this one.";

    public static string MasterNotReinstalled(ClusterMember? master) =>
        $"{master?.HostName} can replace itself only if it was reinstalled. Confirm that its previous data is gone (poweredOff).";

    public static string NodesNotOfReadyCluster(Cluster cluster) => $"Send nodes of cluster {cluster.Name}. The cluster must be ready.";

    public static string CertificateUnknown(string name, IEnumerable<string> names) =>
        $"\"{InputText.Shown(name)}\" is not a certificate that can be renewed. Choose from: {string.Join(", ", names)}.";

    public const string CertificateNotOnWorkers = "Workers only have kubelet's certificates. Send a master, or choose kubelet.";

    public const string RecoveringEtcd = "Recovering etcd";

    public static string LostMastersRespond(IReadOnlyList<ClusterMember> masters, ClusterMember survivor)
    {
        var names = string.Join(", ", masters.Select(m => m.HostName));
        return $"{survivor.HostName} reaches the etcd of {names}, which may still serve the cluster, and recovery would remove it. "
            + $"Let the panel reach {names} again, or power off what has lost its data.";
    }

    public static string EtcdHasQuorum(string master) =>
        $"The cluster's API responds through {master}, so etcd has its quorum. There is nothing to recover.";

    public const string NoUpgradeChosen = "Choose the version to upgrade to.";

    public const string UpgradePackageUnsuitable =
        "A chosen package is not registered, or it is not for this cluster: it needs the same architecture and container runtime.";

    public static string PackageBetweenMissing(string version) =>
        $"Kubernetes cannot skip a minor version. Register a package of {version} first.";

    public static string KubeadmResetsConfiguration(KubernetesVersion version) =>
        $"An upgrade by kubeadm {version} resets the configurations of kubelet and kube-proxy to their defaults. "
        + "Register a package of v1.30.1 or a later patch.";

    public static string DowngradeNotSupported(KubernetesVersion current, KubernetesVersion next) =>
        $"Kubernetes cannot be downgraded from {current} to {next}.";

    public static string VersionAlreadyRuns(KubernetesVersion version) => $"The cluster already runs {version}.";

    public static string UpgradeToBeCompleted(KubernetesVersion version) =>
        $"The upgrade to {version} is incomplete, because some masters have an older version. Choose {version} first.";

    public static string MinorSkipped(KubernetesVersion current, KubernetesVersion next) =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"Kubernetes cannot skip a minor version: between {current} and {next}, choose a package of v1.{current.Minor + 1}."
        );

    public static string CgroupV1NotSupported(KubernetesVersion version) =>
        $"Kubernetes {version} does not support cgroup v1. Switch the hosts to cgroup v2 first.";

    public static string WorkersAtOnceInvalid(int most) =>
        string.Create(CultureInfo.InvariantCulture, $"Choose 1 to {most} workers at once.");

    public static string MaxUnavailableInvalid(int most) =>
        string.Create(CultureInfo.InvariantCulture, $"Choose 1 to {most} unavailable nodes.");

    public const string HostUnreadable = "unreachable";

    public const string RunningCommand = "Running a command on hosts";

    public const string NothingToMaintain = "Choose what to do: drain the nodes, run a command or restart the hosts.";

    public static string CommandTimeoutInvalid(int most) =>
        string.Create(CultureInfo.InvariantCulture, $"The command timeout must be 1 to {most} minutes.");

    public static string CommandInvalid(int most) =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"Enter a command of at most {most} characters, without control characters. Copy a longer script to the hosts first."
        );

    public static string CommandLineReserved(string beginning) => $"No line of the command can begin with {beginning}.";

    public static string HostNotMaintainable(ClusterMember node, string why) =>
        $"{node.HostName} is unreachable, so it cannot be maintained. {why}";

    public static string MasterNotMaintainable(ClusterMember master, string why) => $"{master.HostName} cannot be maintained now. {why}";

    public static string NodesUnavailable(IReadOnlyList<NodeState> nodes) =>
        $"Already unavailable: {string.Join(", ", nodes.Take(ShownAddresses).Select(n => n.Name))}. "
        + "Repair or uncordon these nodes first, or allow more unavailable nodes.";

    public const string ApiInterrupted = "The cluster's API is unavailable while a master restarts. Three masters would prevent this.";

    public const string PodsStopWithHosts =
        "Without a drain, pods stop when their host restarts, whatever their PodDisruptionBudgets allow.";

    public const string ResettingCluster = "Resetting a cluster";

    public static string ClusterAlreadyReset(Cluster cluster) => $"Cluster {cluster.Name} was already reset.";

    public const string AllHostsSkipped = "All hosts are skipped, so there is nothing to clean.";

    public static string HostsNotLeft(Cluster cluster) => $"Send hosts that left cluster {cluster.Name} without being cleaned.";

    public static string HostNotLeft(Cluster cluster) => $"Send a host that left cluster {cluster.Name} without being cleaned.";

    public static string HostReachable(ClusterMember host) => $"{host.HostName} is reachable. Clean it instead.";

    public const string ListLeftovers = "List the cluster's leftovers";

    public const string HostNotMember = "This host is no longer a member of the cluster.";

    public const string NothingToRetry = "Nothing failed on this host, so there is nothing to retry.";

    public const string HostNotInPlan = "This host is not in the deployment's plan.";

    public static string EtcdMemberNotRemoved(ClusterMember master) =>
        $"{master.HostName} is a master whose etcd member is not removed yet, and etcd would count it forever. "
        + "Retry, or stop the deployment.";

    public static string MasterNotSkippable(ClusterMember master) => $"{master.HostName} is a master. Only workers can be skipped.";

    public const string HostNotForeign = "This host does not belong to another panel, so there is nothing to take over.";

    public const string TakingOverHost = "Taking over a host";

    public const string NothingToApprove = "This deployment does not wait for an approval.";

    public static string ApprovalByAnother(Deployment deployment) =>
        $"{deployment.CreatedBy} has prepared this deployment, so another user must approve it.";

    public const string NoWindowToSkip = "This deployment does not wait for a maintenance window.";

    public static string NodeUnknown(string node, Cluster cluster) =>
        $"\"{InputText.Shown(node)}\" is not a node of cluster {cluster.Name}.";

    public static string ServerNotInCertificate(string server, IEnumerable<string> servers) =>
        $"\"{InputText.Shown(server)}\" is not a name in the API server's certificate. Choose one of: {string.Join(", ", servers)}.";

    public static string KubeconfigMissing(Cluster cluster) =>
        $"Cluster {cluster.Name} has no kubeconfig yet. The panel stores it after kubeadm init succeeds.";

    public const string DownloadingKubeconfig = "Downloading the kubeconfig";

    // Parts of the audit log's entries.
    public static string AuditedCluster(Cluster cluster) => $"cluster {cluster.Name}";

    public static string AuditedNode(string node, Cluster cluster) => $"node {node} of cluster {cluster.Name}";

    public static string AuditedHost(ClusterMember host, Cluster cluster) => $"host {host.HostName} of cluster {cluster.Name}";

    public static string AuditedDeployment(Deployment deployment, Host? host)
    {
        var onHost = host is null ? "" : $", host {host.Name}";
        return $"{deployment.Kind.Text(deployment.ClusterName)}{onHost}";
    }

    public static string PlanStarted(Plan plan, string hash, string? command = null) =>
        $"{plan.Title}, plan {hash}{(command is null ? "" : $", command: {command}")}";

    private static string Names(IEnumerable<Host> hosts) => string.Join(" and ", hosts.Select(h => h.Name));

    private static string Name(NodeRole role) => role == NodeRole.ControlPlane ? "master" : "worker";

    /// <summary>The sentences that are not null, or null if all are.</summary>
    public static string? Together(params string?[] sentences) =>
        sentences.Any(s => s is not null) ? string.Join(' ', sentences.OfType<string>()) : null;
}

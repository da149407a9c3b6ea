using System.Globalization;
using System.Net;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Runtime;

namespace ClusterPanel.Core.Preflight;

internal static class PreflightMessages
{
    public const string ClusterIdMissing = "Send the clusterId of the plan.";

    public const string ClusterNameInvalid =
        "The name must be 1 to 40 lowercase letters, digits or hyphens, and start and end with a letter or digit.";

    public static string LoadBalancerInvalid(IReadOnlyList<string> choices) => $"Choose a load balancer: {string.Join(" or ", choices)}.";

    public static string CertificateYearsOutOfRange(int most) =>
        string.Create(CultureInfo.InvariantCulture, $"Certificates can be valid for 1 to {most} years.");

    public static string SubnetsOverlap(IPNetwork pods, IPNetwork services) =>
        $"The Pod CIDR {pods} and the Service CIDR {services} overlap. Choose disjoint ranges.";

    public const string ServiceSubnetTooLarge = "The Service CIDR must be /12 or smaller, kubeadm's limit.";

    public static string SubnetInvalid(string label) => $"The {label} must be an IPv4 range in CIDR notation, for example 10.96.0.0/12.";

    public static string SubnetTooSmall(string label, int longestPrefix) =>
        $"The {label} is too small. It must be /{longestPrefix} or larger.";

    public static string SubnetReserved(string label) => $"The {label} must not contain loopback, multicast or reserved addresses.";

    public const string VirtualIpInvalid = "The virtual IP must be an IPv4 address that a host could have, for example 10.103.97.2.";

    public static string VirtualIpInPodSubnet(IPNetwork pods) =>
        $"The virtual IP is in the Pod CIDR {pods}. Choose an address outside of it.";

    public static string VirtualIpInServiceSubnet(IPNetwork services) =>
        $"The virtual IP is in the Service CIDR {services}, where a Service could get the same address. "
        + "Choose an address outside of it.";

    public const string DnsDomainInvalid = "The DNS domain must be a lowercase DNS name, for example cluster.local.";

    public const string ApiServerNameInvalid =
        "The API server hostname must be a lowercase DNS name with a dot, for example apiserver.cluster.local.";

    public static string SansTooMany(int most) =>
        string.Create(CultureInfo.InvariantCulture, $"The certificate can have at most {most} additional names and addresses.");

    public static string SanInvalid(string san) => $"\"{InputText.Shown(san)}\" is neither an IP address nor a lowercase DNS name.";

    public const string NoPackageChosen = "Choose an offline package first.";

    public const string NoHostChosen = "Choose at least one host.";

    public static string Warning(PreflightIssue issue) =>
        $"{issue.Title} of {string.Join(", ", issue.Rows.Select(r => r.HostName))}: {string.Join(", ", issue.Measured)}. {issue.Fix}";

    public static string FixHost(string check) => $"Fix the host for the check {check}";

    public static string AuditedFix(Host host, string check) => $"host {host.Name}, {check}";

    public const string CheckUnknown = "Send the title of a preflight check, for example Files.";

    public static string FixNotOffered(Host host) =>
        $"The panel does not offer this command for {host.Name}. The host may have changed: run the preflight checks again.";

    public static string UndoFix(string check) => $"Undo the fix for the check {check}";

    public const string FactsMissing = "The host's facts have not been read.";

    public static string SystemdTooOld(int oldest, int found) =>
        $"The host needs systemd {oldest} or later; found {(found == 0 ? "none" : found)}.";

    public static string KernelRefused(KubernetesVersion version, Version oldest) =>
        $"kubeadm {version} refuses Linux before {oldest}. Choose a package of Kubernetes 1.31 or 1.34, "
        + "or install a later release of the host's distribution.";

    public static string ModulesMissing(IReadOnlyList<string> modules, string kernel) =>
        $"The running kernel {kernel} has no module {string.Join(", ", modules)}. If the kernel was updated, reboot the host. "
        + $"Otherwise install its additional modules (linux-modules-extra-{kernel} on Ubuntu, kernel-modules-extra on RHEL).";

    public static string ArchitectureDiffers(string package, string host) =>
        $"The package is for {package}. Choose a package for {host}, or another host.";

    public static string Cpus(int count) => count == 1 ? "1 CPU" : $"{count} CPUs";

    public static string CpusTooFew(int least) => $"A master needs at least {least} CPUs, kubeadm's limit.";

    public static string Memory(long mebibytes) => string.Create(CultureInfo.InvariantCulture, $"{mebibytes / 1024.0:0.0} GiB");

    public static string MemoryTooSmall(NodeRole role, long leastMiB) =>
        $"A {(role == NodeRole.ControlPlane ? "master" : "worker")} needs at least {leastMiB} MiB.";

    public static string DiskFree(long mebibytes) => string.Create(CultureInfo.InvariantCulture, $"{mebibytes / 1024.0:0.0} GiB free");

    public static string DiskTooSmall(string path, long neededMiB) =>
        $"{path} needs {neededMiB} MiB of free space for this package. Free disk space.";

    public static string DiskLeft(long percent) => $"{percent} % free after the installation";

    public static string DiskWouldBeFull(string path, int least) =>
        $"kubelet removes images and pods while less than {least} % of the disk with {path} are free. "
        + "Free disk space, or use a larger disk.";

    public static string InodesFree(long percent) => $"{percent} % of the inodes free";

    public static string InodesMissing(string path, int least) =>
        $"kubelet removes pods while less than {least} % of the inodes are free on the disk with {path}. "
        + "Delete files there: df -i shows the number.";

    public const string DiskTight = "Less than 10 GiB may not be enough for images and logs.";

    public const string MeasureEtcdDisk = "Measure how fast etcd's disk is";
    public const string EtcdDisk = "The measurement of etcd's disk";

    public static string Milliseconds(double value) => string.Create(CultureInfo.InvariantCulture, $"{value:0.0} ms");

    public const string EtcdDiskSlow =
        "More than one in 100 small writes takes longer than the limit. Put /var/lib/etcd on an SSD that few other programs use.";

    public static string MountsReadOnly(IReadOnlyList<string> mounts) =>
        $"The deployment cannot write to {string.Join(", ", mounts)}: mounted read-only. "
        + "Remount it with mount -o remount,rw, and correct /etc/fstab, or use another host.";

    public static string PathsImmutable(IReadOnlyList<string> paths) =>
        $"The deployment cannot change immutable files. Run chattr -i {string.Join(' ', paths)} on the host.";

    public static string LinksDangling(IReadOnlyList<string> links) =>
        $"The target of the link {string.Join(", ", links)} does not exist. Mount its disk, or create the target.";

    public const string FindMountedPaths = "Look for the files that the kubeadm configuration mounts";

    public static string MountedPathsMissing(IReadOnlyList<string> paths) =>
        $"Your kubeadm configuration mounts {string.Join(", ", paths)}, and the control plane does not start without it. "
        + "Create it on every master.";

    public const string HostNameMissing = "Set a unique hostname with hostnamectl set-hostname.";

    public const string HostNameInvalid = $"A node name has at most 63 characters: letters, digits, hyphens and dots. {HostNameMissing}";

    public static string HostNameReserved(string owner) => $"This is {owner}. {HostNameMissing}";

    public static string HostNameShared(Host twin) =>
        $"{twin.Name} has the same hostname. Node names must be unique: hostnamectl set-hostname.";

    public const string NameOfEveryHost = "every host's name for itself";

    public const string NameOfEveryApiServer = "the API server's name in every cluster";

    public const string NameOfService = "the name of a Service";

    public const string NameOfApiServer = "the name of the cluster's API server";

    public const string AdditionalNameOfApiServer = "a name of the cluster's API server (extraSans)";

    public const string AddressAsName = "an address, not a name";

    public const string AddressMissing =
        "Other nodes need an IPv4 address of the host. It has neither the one that the panel connects to nor one on its default route's "
        + "interface. Choose another of its addresses.";

    public static string AddressShared(Host host, Host twin) =>
        $"{host.Name} and {twin.Name} have the same address, but nodes use it to reach each other. "
        + "Choose another address for them, or give each host its own.";

    public static string MachineIdShared(string hosts) =>
        $"{hosts} have the same /etc/machine-id: they are clones, or one host was added twice. {CreateMachineId}";

    // The program keeps an ID that exists, and copies that of D-Bus.
    public const string CreateMachineId =
        "Create a new ID on the clone: rm -f /etc/machine-id /var/lib/dbus/machine-id; systemd-machine-id-setup. Then reboot it.";

    public const string ReadNetwork = "Check how the host's network suits the cluster";

    public const string Network = "The network";

    public static string NamesTaken(IReadOnlyList<string> lines) =>
        $"Other lines in /etc/hosts have other addresses for the cluster's names: {string.Join("; ", lines)}. "
        + "The deployment sets them aside until the host is cleaned.";

    public const string NamesFromDns =
        "The host looks up names in DNS before /etc/hosts, so it needs DNS to find the API server. "
        + "Write files before dns in the line hosts of /etc/nsswitch.conf.";

    public static string ResolverMissing(string file) =>
        $"kubelet starts no pod without {file}. Create it, with a line \"nameserver\" and the address of a DNS server.";

    public static string NameserverMissing(string file) =>
        $"Cluster DNS does not start without a nameserver to forward to. {SetNameserver(file)} It need not be reachable.";

    public static string NameserverIsLocal(string file) =>
        "Pods get this nameserver, and a loopback address is the pod itself: cluster DNS would ask itself and stop. " + SetNameserver(file);

    // systemd-resolved writes its file again and again.
    private static string SetNameserver(string file) =>
        file.StartsWith("/run/systemd/resolve/", StringComparison.Ordinal)
            ? "Set the address of a DNS server as DNS= in /etc/systemd/resolved.conf, and restart systemd-resolved."
            : $"Write the address of a DNS server to {file}.";

    public static string NameserversDiffer(string host, IReadOnlyList<string> servers) =>
        $"{host} has other nameservers ({string.Join(", ", servers)}), so names resolve differently depending on the node of cluster DNS. "
        + "Give all hosts the same ones.";

    public static string RangesInUse(IReadOnlyList<(string What, string Range)> found) =>
        $"The host already uses the cluster's addresses: {string.Join("; ", found.Select(f => $"{f.What} conflicts with the {f.Range}"))}. "
        + "Pods and nodes could not reach them. Choose other ranges for the cluster; it keeps them forever.";

    public static string ProxySet(IReadOnlyList<string> sources, string apiServerName) =>
        $"All programs of the host get a proxy ({string.Join(", ", sources)}). The cluster's own programs do not use it, but your kubectl "
        + $"would send its requests there. Add {apiServerName} to no_proxy.";

    public const string ForwardedDropped =
        "The host drops forwarded packets that no rule accepts, as Docker sets it up. "
        + "The deployment adds rules for those of pods until the host is cleaned.";

    public static string ForwardedDroppedByTable(string table, string pods) =>
        $"The nftables table {table} drops forwarded packets that none of its rules accepts, and the deployment does not change it. "
        + $"Accept everything from and to pods ({pods}) there, also in /etc/nftables.conf.";

    public static string SourcesFiltered(string own, string route) =>
        $"Packets from other networks to the node's address arrive at {own}, but replies leave through {route}, so the kernel drops them. "
        + $"Set net.ipv4.conf.{own}.rp_filter to 2, or choose the address on {route}.";

    public static string PortsBlocked(IReadOnlyList<string> hosts) =>
        $"These hosts do not respond on TCP ports that the nodes need: {string.Join("; ", hosts)}. "
        + "Open the ports in the firewall between the hosts, or choose addresses that reach each other.";

    public static string PortsOpenedLater(IReadOnlyList<string> hosts) =>
        $"The firewalls of these hosts reject TCP ports that the nodes need: {string.Join("; ", hosts)}. "
        + "Nothing needs to change: the deployment opens them.";

    public static string MtuTooLarge(string device, int mtu, int path) =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"{device} sends packets of up to {mtu} bytes, but only {path} bytes reach a master. Larger ones can get lost. "
                + $"Set the MTU of {device} to {path} on all hosts, or correct the network."
        );

    public const string DefaultRouteMissing =
        "Nodes reach Services only with a route. The deployment adds one for the Service CIDR until the host is cleaned.";

    public static string ClockOffset(double seconds) =>
        string.Create(CultureInfo.InvariantCulture, $"{Math.Abs(seconds):0.0} s {(seconds < 0 ? "behind" : "ahead")}");

    public const string ClockDiffers =
        "The host's clock differs from the panel's. Set up time synchronization (chrony or systemd-timesyncd).";

    public const string ClockDiffersTooMuch =
        "The host's clock differs by more than 5 s from the panel's. "
        + "Set up time synchronization (chrony or systemd-timesyncd) and check again.";

    public static string PortsTaken(IReadOnlyList<int> ports) =>
        $"Another process listens on {string.Join(", ", ports)}. Stop it (ss -ltnp shows which).";

    public static string HostOwned(string owner) =>
        "The host already belongs to a cluster of a panel " + $"(panel, cluster and last writer: {owner}, in /var/lib/clusterpanel/lease).";

    public static string LeftoversFound(IReadOnlyList<string> leftovers) =>
        $"Found {string.Join(", ", leftovers)}. Clean the host first: kubeadm reset, then remove these.";

    public static string InterfacesLeft(IReadOnlyList<string> interfaces)
    {
        // This one belongs to a kernel module and cannot be deleted.
        var commands = interfaces.Select(i => i == "tunl0" ? $"ip address flush dev {i}" : $"ip link delete {i}");
        return $"An earlier cluster has left them, and pods or Services would use them. Delete them: {string.Join("; ", commands)}. "
            + "A reboot also removes them.";
    }

    private const string UseCgroupV1 = "Start the host with systemd.unified_cgroup_hierarchy=0";

    public static string KubeletNeedsCgroupV1(KubernetesVersion version) =>
        $"kubelet {version} needs cgroup v1. {UseCgroupV1}, or choose a package of a later version.";

    private const string CgroupV2Parameter = "systemd.unified_cgroup_hierarchy=1";

    public const string CgroupV2WithGrubby =
        $"Switch the host to cgroup v2: run grubby --update-kernel=ALL --args={CgroupV2Parameter}, and reboot it.";

    public const string CgroupV2WithUpdateGrub =
        $"Switch the host to cgroup v2: set {CgroupV2Parameter} in GRUB_CMDLINE_LINUX in /etc/default/grub, run update-grub, "
        + "and reboot it.";

    public const string CgroupV2WithAnotherBootLoader =
        $"Switch the host to cgroup v2: set the kernel parameter {CgroupV2Parameter} in its boot loader, and reboot it.";

    public static string KernelWithoutCgroupV2(string kernel, Version oldest) =>
        $"The host's kernel {kernel} is too old for cgroup v2. Install a later release of its distribution, with Linux {oldest} or later.";

    public static string CgroupV1NotSupported(KubernetesVersion version, string wayToV2) =>
        $"Kubernetes {version} does not support cgroup v1. {wayToV2}";

    public static string CgroupV1NotAllowed(KubernetesVersion version, string wayToV2) =>
        $"kubelet {version} does not start with cgroup v1 unless it is allowed. {wayToV2} "
        + "To postpone this, allow hosts with cgroup v1 when you create the cluster. A later version of Kubernetes does not support them.";

    public static string CgroupV1Allowed(string wayToV2) => $"A later version of Kubernetes removes its support for cgroup v1. {wayToV2}";

    public static string CgroupsDiffer(IEnumerable<Host> withV1) =>
        $"{string.Join(", ", withV1.Select(h => h.Name))}: cgroup v1. The other nodes have cgroup v2. Pods run on both, but some limits "
        + "(swap, memory QoS) work only with v2. Kubernetes 1.35 and later do not start with v1 by default.";

    public static string RuntimeInstalled(IContainerRuntime runtime) =>
        $"{runtime.Name} is already installed. It is used if its settings are suitable. "
        + "Otherwise the deployment stops and says what to change.";

    public static string RuntimeUnfit(IContainerRuntime runtime, string why, string advice) =>
        $"kubelet cannot use the installed {runtime.Name}: {why}. {advice}.";

    public static string RuntimeUsed(IContainerRuntime runtime) =>
        $"The deployment uses the installed {runtime.Name}. If you prefer the package's, the panel can set yours aside "
        + "until the host leaves the cluster.";

    public const string RuntimeKept = "If the panel fixes this, the host gets its own runtime back when it leaves the cluster.";

    // No limit of kubelet spares them: the eviction that deletes them also keeps pods from filling the node's disk.
    public const string UnusedImagesDeleted =
        "When Docker's disk is 85 % full, kubelet deletes images that no container uses, also your own. "
        + "Push those that you need to a registry, or keep copies with docker save.";

    public const string DockerNeedsCgroupV1 =
        $"The package's Docker 19.03 needs cgroup v1. {UseCgroupV1}, or install Docker 20.10 or later first.";

    public static string ContainerdNeedsCgroupV1(string version) =>
        $"The package's containerd {version} needs cgroup v1. {UseCgroupV1}, or choose a package with containerd 1.4 or later.";

    public static string PackagedContainerdUnusable(PackageManifest package, string usable) =>
        $"kubelet {package.Version} cannot use the package's containerd {package.ContainerdVersion}. "
        + $"Choose a package with {usable}, or install that on the host first.";

    public static string DockerWouldReplace(IContainerRuntime installed) =>
        $"The package's Docker contains binaries of {installed.Name}, which is already installed. "
        + "Install Docker next to it first, or remove it.";

    public static string OtherRuntimeInstalled(IContainerRuntime installed, IContainerRuntime packaged) =>
        $"{installed.Name} is installed. The package's {packaged.Name} is installed next to it.";

    public const string HostNameHidden =
        "The panel hides the hostname, because it contains a secret of the host's credential, such as the password, or looks like a token. "
        + "Change the secret, or set another hostname with hostnamectl set-hostname. Then refresh the host.";

    public const string SwapActive = "The deployment disables swap, also after a reboot. Its entries in /etc/fstab are commented out.";

    public static string FirewallOpened(IReadOnlyList<string> ports, string pods) =>
        $"It stays on. The deployment opens {string.Join(", ", ports)}, and everything from and to pods ({pods}), "
        + "until the host leaves the cluster. Firewalls between the hosts, such as those of a cloud, must accept the same.";

    public const string PodNetworkPortsUnknown =
        "The panel does not know what this pod network needs between nodes. Open its ports yourself before the deployment.";

    public const string AppArmorWithoutParser =
        "The kernel has AppArmor, but the program apparmor_parser is missing. Some versions of containerd cannot start containers then. "
        + "Install the package apparmor (apparmor-parser on SLES).";

    public static string ToolsInPackage(IReadOnlyList<string> commands) => $"from the package: {string.Join(", ", commands)}";

    public static string ToolsMissing(IEnumerable<string> packages, IReadOnlyList<string> packable) =>
        $"Install what is missing: apt-get install {string.Join(' ', packages)} (or the equivalent)."
        + (packable.Count == 0 ? "" : $" Without a repository, build a package that has {string.Join(" and ", packable)} (--include).");

    private const string ForwardingSettings = "AllowTcpForwarding, DisableForwarding or PermitOpen in sshd_config";

    public const string ForwardingForbidden =
        $"The host's SSH server forbids forwarding ({ForwardingSettings}). Nothing needs to change: "
        + "the panel runs commands on the host that send its requests to the cluster.";

    public static string ForwardingForbiddenWithoutTools(IReadOnlyList<string> commands) =>
        $"The host's SSH server forbids forwarding ({ForwardingSettings}), and without it the panel needs {string.Join(" and ", commands)} "
        + $"there. Install what is missing (apt-get install {string.Join(' ', commands)}), or allow forwarding.";

    public const string IpvsMissing = "IPVS needs the kernel module ip_vs and the package ipvsadm. Install it, or choose nftables.";

    public const string LoadBalancerMissing =
        "Install the package nftables (Linux 4.18 or later with nf_tables NAT) or ipvsadm (kernel with ip_vs).";

    public static string KubeProxyModeInvalid(IReadOnlyList<string> choices) =>
        $"Choose a mode of kube-proxy: {string.Join(" or ", choices)}.";

    private const string OtherKubeProxyMode = "or choose iptables as the mode of kube-proxy";

    public static string KubeProxyNeedsKernel(Version oldest) =>
        $"In nftables mode, kube-proxy needs Linux {oldest} or later. Update the host's kernel, {OtherKubeProxyMode}.";

    public const string KubeProxyNeedsNftables =
        $"The kernel has no NAT with nf_tables. Install its additional modules, {OtherKubeProxyMode}.";

    public const string KubeProxyNeedsIpvs =
        $"The kernel has no module ip_vs or ip_vs_rr. Install its additional modules, {OtherKubeProxyMode}.";

    public const string KubeProxyIpvsEnds =
        "kube-proxy's mode IPVS is deprecated: Kubernetes 1.40 turns it off, and 1.43 removes it. "
        + "Choose nftables or iptables for new clusters.";

    public static string KubeProxyDeletesIpvs(IEnumerable<ClusterMember> workers) =>
        $"{string.Join(", ", workers.Select(w => w.HostName))}: the load balancer uses IPVS. "
        + "In nftables mode, kube-proxy deletes its rules whenever it starts. They return within two seconds, but open connections break. "
        + "To avoid this, install the packages nftables and conntrack, and let the panel choose the load balancer.";
}

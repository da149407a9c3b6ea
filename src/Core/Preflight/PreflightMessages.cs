using System.Net;
using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Runtime;

namespace ClusterPanel.Core.Preflight;

internal static class PreflightMessages
{
    private static readonly MessageCatalog Texts = new(nameof(PreflightMessages));

    public static Message ClusterIdMissing => Texts.Get();
    public static Message ClusterNameInvalid => Texts.Get();

    public static Message LoadBalancerInvalid(IReadOnlyList<string> choices) => Texts.Get([ListMessages.Or(choices)]);

    public static Message CertificateYearsOutOfRange(int max) => Texts.Get([max]);

    public static Message SubnetsOverlap(IPNetwork pods, IPNetwork services) => Texts.Get([pods, services]);

    public static Message ServiceSubnetTooLarge => Texts.Get();

    public static Message SubnetInvalid(Message label) => Texts.Get([label]);

    public static Message SubnetTooSmall(Message label, int longestPrefix) => Texts.Get([label, longestPrefix]);

    public static Message SubnetReserved(Message label) => Texts.Get([label]);

    public static Message VirtualIpInvalid => Texts.Get();

    public static Message VirtualIpInPodSubnet(IPNetwork pods) => Texts.Get([pods]);

    public static Message VirtualIpInServiceSubnet(IPNetwork services) => Texts.Get([services]);

    public static Message DnsDomainInvalid => Texts.Get();
    public static Message ApiServerNameInvalid => Texts.Get();

    public static Message SansTooMany(int max) => Texts.Get([max]);

    public static Message SanInvalid(string san) => Texts.Get([InputText.Shown(san)]);

    public static Message NoPackageChosen => Texts.Get();
    public static Message NoHostChosen => Texts.Get();

    public static Message Warning(PreflightIssue issue) =>
        Texts.Get([issue.Check.Title, issue.Rows.Select(r => r.HostName), issue.Measured, issue.Fix]);

    public static Message FixHost(Check check) => Texts.Get([check.Title]);

    public static Message AuditedFix(Host host, Check check) => Texts.Get([host.Name, check.Title]);

    public static Message CheckUnknown => Texts.Get();

    public static Message FixNotOffered(Host host) => Texts.Get([host.Name]);

    public static Message UndoFix(Check check) => Texts.Get([check.Title]);

    public static Message FactsMissing => Texts.Get();

    public static Message SystemdTooOld(int oldest, int found) => Texts.Get([oldest, found == 0 ? Texts.Variant("None") : found]);

    public static Message KernelRefused(KubernetesVersion version, Version oldest) => Texts.Get([version, oldest]);

    public static Message ModulesMissing(IReadOnlyList<string> modules, string kernel) => Texts.Get([kernel, modules]);

    public static Message ArchitectureDiffers(string package, string host) => Texts.Get([package, host]);

    public static Message Cpus(int count) => count == 1 ? Texts.Variant("One") : Texts.Get([count]);

    public static Message RulesWouldStay => Texts.Get();

    public static Message CalicoNeedsKernel => Texts.Get();

    public static Message CalicoNeedsCpu(IReadOnlyList<string> flags) => Texts.Get([flags]);

    public static Message CpusTooFew(int min) => Texts.Get([min]);

    public static Message Memory(long mebibytes) => Texts.Get([mebibytes / 1024.0]);

    public static Message MemoryTooSmall(NodeRole role, long leastMiB) =>
        Texts.Get([role == NodeRole.ControlPlane ? Texts.Variant("Master") : Texts.Variant("Worker"), leastMiB]);

    public static Message DiskFree(long mebibytes) => Texts.Get([mebibytes / 1024.0]);

    public static Message DiskTooSmall(string path, long neededMiB) => Texts.Get([path, neededMiB]);

    public static Message DiskLeft(long percent) => Texts.Get([percent]);

    public static Message DiskWouldBeFull(string path, int min) => Texts.Get([min, path]);

    public static Message InodesFree(long percent) => Texts.Get([percent]);

    public static Message InodesMissing(string path, int min) => Texts.Get([min, path]);

    public static Message DiskTight => Texts.Get();
    public static Message MeasureEtcdDisk => Texts.Get();
    public static Message EtcdDisk => Texts.Get();

    public static Message Seconds(double seconds) => Texts.Get([seconds]);

    public static Message Milliseconds(double value) => Texts.Get([value]);

    public static Message EtcdDiskSlow => Texts.Get();

    public static Message MountsReadOnly(IReadOnlyList<string> mounts) => Texts.Get([mounts]);

    public static Message PathsImmutable(IReadOnlyList<string> paths) => Texts.Get([string.Join(' ', paths)]);

    public static Message LinksDangling(IReadOnlyList<string> links) => Texts.Get([links]);

    public static Message FindMountedPaths => Texts.Get();

    public static Message MountedPathsMissing(IReadOnlyList<string> paths) => Texts.Get([paths]);

    public static Message HostNameMissing => Texts.Get();
    public static Message HostNameInvalid => Texts.Get([HostNameMissing]);

    public static Message HostNameReserved(Message owner) => Texts.Get([owner, HostNameMissing]);

    public static Message HostNameShared(Host twin) => Texts.Get([twin.Name]);

    public static Message NameOfEveryHost => Texts.Get();
    public static Message NameOfEveryApiServer => Texts.Get();
    public static Message NameOfService => Texts.Get();
    public static Message NameOfApiServer => Texts.Get();
    public static Message AdditionalNameOfApiServer => Texts.Get();
    public static Message AddressAsName => Texts.Get();
    public static Message AddressMissing => Texts.Get();

    public static Message AddressShared(Host host, Host twin) => Texts.Get([host.Name, twin.Name]);

    public static Message MachineIdShared(Message hosts) => Texts.Get([hosts, CreateMachineId]);

    // The program keeps an ID that exists, and copies that of D-Bus.
    public static Message CreateMachineId => Texts.Get();
    public static Message ReadNetwork => Texts.Get();
    public static Message Network => Texts.Get();

    public static Message NamesTaken(IReadOnlyList<string> lines) => Texts.Get([string.Join("; ", lines)]);

    public static Message NamesFromDns => Texts.Get();

    public static Message ResolverMissing(string file) => Texts.Get([file]);

    public static Message NameserverMissing(string file) => Texts.Get([SetNameserver(file)]);

    public static Message NameserverIsLocal(string file) => Texts.Get([SetNameserver(file)]);

    // systemd-resolved writes its file again and again.
    private static Message SetNameserver(string file) =>
        file.StartsWith("/run/systemd/resolve/", StringComparison.Ordinal) ? Texts.Variant("Resolved") : Texts.Get([file]);

    public static Message NameserversDiffer(string host, IReadOnlyList<string> servers) => Texts.Get([host, servers]);

    public static Message RangesInUse(IReadOnlyList<(Message What, Message Range)> found) =>
        Texts.Get([Message.Join("; ", found.Select(f => Texts.Variant("Conflict", [f.What, f.Range])))]);

    public static Message ProxySet(IReadOnlyList<string> sources, string apiServerName) => Texts.Get([sources, apiServerName]);

    public static Message ForwardedDropped => Texts.Get();

    public static Message ForwardedDroppedByTable(string table, string pods) => Texts.Get([table, pods]);

    public static Message SourcesFiltered(string own, string route) => Texts.Get([own, route]);

    public static Message PortsBlocked(IReadOnlyList<string> hosts) => Texts.Get([string.Join("; ", hosts)]);

    public static Message PortsOpenedLater(IReadOnlyList<string> hosts) => Texts.Get([string.Join("; ", hosts)]);

    public static Message MtuTooLarge(string device, int mtu, int path) => Texts.Get([device, mtu, path]);

    public static Message DefaultRouteMissing => Texts.Get();

    public static Message ClockOffset(double seconds) =>
        Texts.Get([Math.Abs(seconds), seconds < 0 ? Texts.Variant("Behind") : Texts.Variant("Ahead")]);

    public static Message ClockDiffers => Texts.Get();
    public static Message ClockDiffersTooMuch => Texts.Get();

    public static Message PortsTaken(IReadOnlyList<int> ports) => Texts.Get([ports]);

    public static Message FindListeners => Texts.Get();

    public static Message Listener(PortListener listener) => Texts.Get([listener.Port, listener.Program, listener.ProcessId]);

    public static Message PortTakenBy(string program, string? unit, IEnumerable<int> ports) =>
        unit is null ? Texts.Get([program, ports]) : Texts.Variant("Unit", [program, ports, unit]);

    public static Message PortsToOpen(IReadOnlyList<string> ofMasters, IReadOnlyList<string> ofWorkers) =>
        Texts.Get([ofMasters, ofWorkers]);

    public static Message OpenExceptDown(IEnumerable<ClusterMember> down) => Texts.Get([down.Select(m => m.HostName)]);

    // Hosts report one that is off until the next boot with these words after its name.
    public static Message Guard(string name) => name.Split(' ') is [var guard, "at", "boot"] ? Texts.Get([guard]) : name;

    public static Message HostOwned(string owner) => Texts.Get([owner]);

    public static Message LeftoversFound(IReadOnlyList<string> leftovers) => Texts.Get([leftovers]);

    public static Message InterfacesLeft(IReadOnlyList<string> interfaces)
    {
        // tunl0 belongs to a kernel module and cannot be deleted.
        var commands = interfaces.Select(i => i == "tunl0" ? $"ip address flush dev {i}" : $"ip link delete {i}");
        return Texts.Get([string.Join("; ", commands)]);
    }

    private static Message UseCgroupV1 => Texts.Get();

    public static Message KubeletNeedsCgroupV1(KubernetesVersion version) => Texts.Get([version, UseCgroupV1]);

    private static Message CgroupV2Parameter => Texts.Get();
    public static Message CgroupV2WithGrubby => Texts.Get([CgroupV2Parameter]);

    public static Message CgroupV2WithUpdateGrub => Texts.Get([CgroupV2Parameter]);

    public static Message CgroupV2WithAnotherBootLoader => Texts.Get([CgroupV2Parameter]);

    public static Message KernelWithoutCgroupV2(string kernel, Version oldest) => Texts.Get([kernel, oldest]);

    public static Message CgroupV1NotSupported(KubernetesVersion version, Message wayToV2) => Texts.Get([version, wayToV2]);

    public static Message CgroupV1NotAllowed(KubernetesVersion version, Message wayToV2) => Texts.Get([version, wayToV2]);

    public static Message CgroupV1Allowed(Message wayToV2) => Texts.Get([wayToV2]);

    public static Message CgroupsDiffer(IEnumerable<Host> withV1) => Texts.Get([withV1.Select(h => h.Name)]);

    public static Message RuntimeInstalled(IContainerRuntime runtime) => Texts.Get([runtime.Name]);

    public static Message RuntimeUnfit(IContainerRuntime runtime, Message why, Message advice) => Texts.Get([runtime.Name, why, advice]);

    public static Message RuntimeUsed(IContainerRuntime runtime) => Texts.Get([runtime.Name]);

    public static Message RuntimeKept => Texts.Get();

    // No limit of kubelet spares them: the eviction that deletes them also keeps pods from filling the node's disk.
    public static Message UnusedImagesDeleted => Texts.Get();
    public static Message DockerNeedsCgroupV1 => Texts.Get([UseCgroupV1]);

    public static Message ContainerdNeedsCgroupV1(string version) => Texts.Get([version, UseCgroupV1]);

    public static Message PackagedContainerdUnusable(PackageManifest package, Message usable) =>
        Texts.Get([package.Version, package.ContainerdVersion, usable]);

    public static Message DockerWouldReplace(IContainerRuntime installed) => Texts.Get([installed.Name]);

    public static Message OtherRuntimeInstalled(IContainerRuntime installed, IContainerRuntime packaged) =>
        Texts.Get([installed.Name, packaged.Name]);

    public static Message HostNameHidden => Texts.Get();
    public static Message SwapActive => Texts.Get();

    public static Message FirewallOpened(IReadOnlyList<string> ports, string pods) => Texts.Get([ports, pods]);

    public static Message PodNetworkPortsUnknown => Texts.Get();
    public static Message AppArmorWithoutParser => Texts.Get();

    public static Message ToolsInPackage(IReadOnlyList<string> commands) => Texts.Get([commands]);

    public static Message ToolsMissing(IEnumerable<string> packages, IReadOnlyList<string> packable) =>
        Texts.Get([string.Join(' ', packages), packable.Count == 0 ? "" : Texts.Variant("Include", [ListMessages.And(packable)])]);

    private static Message ForwardingSettings => Texts.Get();
    public static Message ForwardingForbidden => Texts.Get([ForwardingSettings]);

    public static Message ForwardingForbiddenWithoutTools(IReadOnlyList<string> commands) =>
        Texts.Get([ForwardingSettings, ListMessages.And(commands), string.Join(' ', commands)]);

    public static Message IpvsMissing => Texts.Get();
    public static Message LoadBalancerMissing => Texts.Get();

    public static Message KubeProxyModeInvalid(IReadOnlyList<string> choices) => Texts.Get([ListMessages.Or(choices)]);

    private static Message OtherKubeProxyMode => Texts.Get();

    public static Message KubeProxyNeedsKernel(Version oldest) => Texts.Get([oldest, OtherKubeProxyMode]);

    public static Message KubeProxyNeedsNftables => Texts.Get([OtherKubeProxyMode]);

    public static Message KubeProxyNeedsIpvs => Texts.Get([OtherKubeProxyMode]);

    public static Message KubeProxyIpvsEnds => Texts.Get();

    public static Message KubeProxyDeletesIpvs(IEnumerable<ClusterMember> workers) => Texts.Get([workers.Select(w => w.HostName)]);

    public static Message CheckTitle(string key) => Texts.Variant(key);

    public static Message CheckReason(string key) => Texts.Variant(key);

    public static Message Writable => Texts.Get();
    public static Message Owned => Texts.Get();
    public static Message Panel => Texts.Get();
    public static Message None => Texts.Get();
    public static Message Unique => Texts.Get();
    public static Message Shared => Texts.Get();
    public static Message Available => Texts.Get();
    public static Message Off => Texts.Get();
    public static Message Open => Texts.Get();
    public static Message Allowed => Texts.Get();
    public static Message Forbidden => Texts.Get();
    public static Message Unknown => Texts.Get();
    public static Message DnsFirst => Texts.Get();
    public static Message Free => Texts.Get();
    public static Message Accepted => Texts.Get();
    public static Message Unreachable => Texts.Get();
    public static Message PodCidr => Texts.Get();
    public static Message ServiceCidr => Texts.Get();
    public static Message NotNeeded => Texts.Get();
    public static Message NotMeasured => Texts.Get();

    public static Message BothHosts(string host, string twin) => Texts.Get([host, twin]);

    public static Message AllInstalled => Texts.Get();
    public static Message NotTried => Texts.Get();
    public static Message NotRead => Texts.Get();
    public static Message NoFile => Texts.Get();
    public static Message NoNameserver => Texts.Get();
    public static Message NoneLeft => Texts.Get();
    public static Message NoNftables => Texts.Get();
    public static Message NoIpvs => Texts.Get();
    public static Message WithExceptions => Texts.Get();
    public static Message VirtualIp => Texts.Get();

    public static Message Nameserver(string address) => Texts.Get([address]);

    public static Message Route(string destination) => Texts.Get([destination]);

    public static Message Address(string address) => Texts.Get([address]);

    public static Message NotChecked => Texts.Get();

    public static Message FapolicydBlocks => Texts.Get();

    public static Message AppArmorDeniesSignals(Version corrected) => Texts.Get([corrected]);
}

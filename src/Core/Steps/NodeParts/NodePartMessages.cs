namespace ClusterPanel.Core.Steps;

internal static class NodePartMessages
{
    private static readonly MessageCatalog Texts = new(nameof(NodePartMessages));

    public static Message Disk => Texts.Get();

    public static Message Runtime => Texts.Get();

    public static Message Images => Texts.Get();

    public static Message MasterFiles => Texts.Get();

    public static Message ControlPlane => Texts.Get();

    public static Message Balancer => Texts.Get();

    public static Message PodNetwork => Texts.Get();

    public static Message Dns => Texts.Get();

    public static Message AddOns => Texts.Get();

    public static Message Keepalived(Message address) => Texts.Get([address]);

    public static Message RepairTitle(Message part) => Texts.Get([part]);

    public static Message TestPartsTitle => Texts.Get();

    public static Message Test(Message part) => Texts.Get([part]);

    public static Message TestFromOutside(Message part) => Texts.Get([part]);

    public static Message PassesTest(Message part) => Texts.Get([part]);

    public static Message Passes => Texts.Get();

    public static Message NextIsDiagnosis => Texts.Get();

    public static Message Restart(Message part) => Texts.Get([part]);

    public static Message ReplacePod(Message part) => Texts.Get([part]);

    public static Message RestartRefused => Texts.Get();

    public static Message QuorumUnknown => Texts.Get();

    public static Message BringFileBack => Texts.Get();

    public static Message ReadFileOfOthers => Texts.Get();

    public static Message ReadAllSecrets => Texts.Get();

    public static Message PathInput => Texts.Get();

    public static Message FileStays => Texts.Get();

    public static Message KeysUncertain(string path) => Texts.Get([path]);

    public static Message FileUncertain(string path) => Texts.Get([path]);

    public static Message FindDnsPods => Texts.Get();

    public static Message RestoreAddOn => Texts.Get();

    public static Message AddOnInput => Texts.Get();

    public static Message DiskSilent(string folder) => Texts.Get([folder]);

    public static Message DiskReadOnly(string folder) => Texts.Get([folder]);

    public static Message DiskFull(string folder) => Texts.Get([folder]);

    public static Message DoesNotRespond(Message program) => Texts.Get([program]);

    public static Message FailsHealthCheck(Message program) => Texts.Get([program]);

    public static Message ImagesMissing(IEnumerable<string> images) => Texts.Get([images]);

    public static Message FileMissing(string path) => Texts.Get([path]);

    public static Message FileChanged(string path) => Texts.Get([path]);

    public static Message KeysUnfit(string path) => Texts.Get([path]);

    public static Message BalancerStalled => Texts.Get();

    public static Message BalancerUnanswered(string endpoint) => Texts.Get([endpoint]);

    public static Message ServiceUnanswered(string address) => Texts.Get([address]);

    public static Message NetworkUnconfigured => Texts.Get();

    public static Message PluginMissing(string path) => Texts.Get([path]);

    public static Message DnsSilent => Texts.Get();

    public static Message KeepalivedStalled(Message address) => Texts.Get([address]);

    public static Message AddressClosed(Message name, string address, IEnumerable<string> ports) => Texts.Get([name, address, ports]);

    public static Message GatewayClosed(IEnumerable<string> ports) => Texts.Get([ports]);

    public static Message AddOnLacks(string name, string what) => Texts.Get([name, what]);

    public static Message AddOnShort(string name, string what) => Texts.Get([name, what]);

    public static Message GatewayForbidden(string name, IEnumerable<string> what) => Texts.Get([name, what]);

    public static Message Address(Message name) => Texts.Get([name]);

    public static Message GatewayPublishesOther(string name) => Texts.Get([name]);

    public static Message FindLackingObjects => Texts.Get();

    public static Message CreatesAgain(string addOn, IEnumerable<string> objects) => Texts.Get([addOn, objects]);

    public static Message GrantsAgain(string addOn, IEnumerable<string> objects) => Texts.Get([addOn, objects]);

    public static Message LackingUnknown(Message why) => Texts.Get([why]);

    public static Message DataDisk => Texts.Get();

    public static Message NodeAddress => Texts.Get();

    public static Message Hostname => Texts.Get();

    public static Message Swap => Texts.Get();

    public static Message ContainerdSettings => Texts.Get();

    public static Message Kernel => Texts.Get();

    public static Message Firewall => Texts.Get();

    public static Message Forwarding => Texts.Get();

    public static Message RefusedByApi(string program) => Texts.Get([program]);

    public static Message LayersLost(string folder) => Texts.Get([folder]);

    public static Message KubeletState => Texts.Get();

    public static Message KubeletStateDamaged(string file) => Texts.Get([file]);

    public static Message PodResolver => Texts.Get();

    public static Message PodResolverWrong(string field, string given, string right) => Texts.Get([field, given, right]);

    public static Message PodsDetached => Texts.Get();

    public static Message AttachPods => Texts.Get();

    public static Message GatewayPorts => Texts.Get();

    public static Message GatewayPortTaken(string program, string port) => Texts.Get([program, port]);

    public static Message HostPortTakesGateway(string chain, IEnumerable<string> ports, string pod) => Texts.Get([chain, ports, pod]);

    public static Message HostPortStale(string chain, IEnumerable<string> ports, string pod) => Texts.Get([chain, ports, pod]);

    public static Message DropStaleHostPorts => Texts.Get();

    public static Message AddOnPodFails(string pod, string addOn, string node, string why) => Texts.Get([pod, addOn, node, why]);
}

using System.Globalization;
using System.Net;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.PodNetworks;

internal static class PodNetworkMessages
{
    public const string InterfaceInvalid =
        "The interface must be a name or a regular expression of at most 100 characters, for example bond0 or eth.*|en.*.";

    public static string MtuOutOfRange(int least, int most) =>
        string.Create(CultureInfo.InvariantCulture, $"The pod MTU must be {least} to {most} bytes.");

    public const string ManifestMissing =
        "The package contains no CNI manifest (conf/net/*.yaml). "
        + $"Choose \"{ClusterSpec.OwnNetwork}\" to install your own pod network.";

    public static string ManifestNotChosen(IReadOnlyList<string> choices) =>
        $"Choose the pod network: {string.Join(", ", choices)}, or \"{ClusterSpec.OwnNetwork}\" to install your own.";

    public static string ManifestTooOld(string path, KubernetesVersion version, IReadOnlyList<string> removedApis) =>
        $"{path} is too old for Kubernetes {version}, which no longer has {string.Join(", ", removedApis)}. "
        + $"Choose another one, or \"{ClusterSpec.OwnNetwork}\", "
        + "and install a newer version of the network after the cluster is created.";

    private const string SetInManifest = "Set this in its manifest and leave the field empty.";

    public const string SettingOfOwnNetwork = $"You install your own pod network. {SetInManifest}";

    public static string SettingOfUnknownNetwork(string path) => $"{UnknownNetwork(path)}. {SetInManifest}";

    private static string UnknownNetwork(string path) => $"The panel does not know the network of {path} and applies it unchanged";

    public static string InterfaceMissing(Host host, string names, IEnumerable<string> available) =>
        $"{host.Name} has no interface {names} with an IPv4 address for pod traffic between nodes. "
        + $"It has {string.Join(", ", available)}.";

    public static string MtuTooLarge(int hostMtu, PodNetworkManifest manifest) =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"The hosts' network has an MTU of {hostMtu} bytes, and {manifest.Network} adds {manifest.Overhead}: "
                + $"choose {hostMtu - manifest.Overhead} or less, or leave the field empty."
        );

    public static string HostMtuTooSmall(Host host, int? mtu, PodNetworkManifest manifest, int least) =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"{host.Name} reports an MTU of {mtu} bytes for pod traffic, but {manifest.Network} needs at least {least}. "
                + $"Correct the MTU on {host.Name}."
        );

    public static string OwnNetworkChosen(ClusterSpec spec) =>
        $"The cluster gets no pod network. Its nodes stay NotReady until you install one with the Pod CIDR {spec.PodSubnet}.";

    public static string ManifestNotParsed(ClusterSpec spec) =>
        $"{spec.CniManifest} could not be parsed and is applied unchanged. Its Pod CIDR must be {spec.PodSubnet}.";

    public static string PodSubnetDiffers(ClusterSpec spec, IReadOnlyList<IPNetwork> ranges) =>
        $"{UnknownNetwork(spec.CniManifest)}. "
        + $"The manifest contains {string.Join(" and ", ranges)}, but the Pod CIDR is {spec.PodSubnet}. "
        + "Use the same range, unless it has another purpose.";

    public const string ReadRunning = "Read the images of the pod network";
    public const string Running = "The pod network";

    public const string ImagesMissing =
        "The package lacks images of the cluster's pod network, so new nodes become Ready only if they can pull them. "
        + "Without a registry, see \"After an upgrade\" in docs/pod-network.md before you add nodes.";

    public static string ImagesMissingForJoin(IEnumerable<string> images) => $"{ImagesMissing} Missing: {string.Join(", ", images)}.";

    public const string TokenExpires =
        "This Calico does not renew the token of its CNI plugin, which expires after a year from Kubernetes 1.21 on. "
        + "Pods then neither start nor end. Update Calico, or restart the DaemonSet calico-node every few months.";

    public static string PluginsMissing(PodNetworkManifest manifest) =>
        $"{manifest.Network} uses the CNI plugins bridge, host-local, loopback and portmap, which the package does not "
        + "contain: before you start, install them in /opt/cni/bin on every host that lacks them.";
}

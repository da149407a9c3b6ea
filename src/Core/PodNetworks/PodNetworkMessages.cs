using System.Net;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.PodNetworks;

internal static class PodNetworkMessages
{
    private static readonly MessageCatalog Texts = new(nameof(PodNetworkMessages));

    public static Message InterfaceInvalid => Texts.Get();

    public static Message InterfaceIsMethod => Texts.Get();

    public static Message MtuOutOfRange(int min, int max) => Texts.Get([min, max]);

    public static Message ManifestMissing => Texts.Get([ClusterSpec.OwnNetwork]);

    public static Message ManifestNotChosen(IReadOnlyList<string> choices) => Texts.Get([choices, ClusterSpec.OwnNetwork]);

    public static Message ManifestTooOld(string path, KubernetesVersion version, IReadOnlyList<string> removedApis) =>
        Texts.Get([path, version, removedApis, ClusterSpec.OwnNetwork]);

    private static Message SetInManifest => Texts.Get();
    public static Message SettingOfOwnNetwork => Texts.Get([SetInManifest]);

    public static Message SettingOfUnknownNetwork(string path) => Texts.Get([UnknownNetwork(path), SetInManifest]);

    private static Message UnknownNetwork(string path) => Texts.Get([path]);

    public static Message InterfaceMissing(Host host, string names, IEnumerable<string> available) =>
        Texts.Get([host.Name, names, available]);

    public static Message MtuTooLarge(int hostMtu, PodNetworkManifest manifest) =>
        Texts.Get([hostMtu, manifest.Network, manifest.Overhead, hostMtu - manifest.Overhead]);

    public static Message HostMtuTooSmall(Host host, int? mtu, PodNetworkManifest manifest, int min) =>
        Texts.Get([host.Name, mtu, manifest.Network, min]);

    public static Message OwnNetworkChosen(ClusterSpec spec) => Texts.Get([spec.PodSubnet]);

    public static Message ManifestNotParsed(ClusterSpec spec) => Texts.Get([spec.CniManifest, spec.PodSubnet]);

    public static Message PodSubnetDiffers(ClusterSpec spec, IReadOnlyList<IPNetwork> ranges) =>
        Texts.Get([UnknownNetwork(spec.CniManifest), ListMessages.And(ranges), spec.PodSubnet]);

    public static Message ReadRunning => Texts.Get();
    public static Message Running => Texts.Get();
    public static Message ImagesMissing => Texts.Get();

    public static Message ImagesMissingForJoin(IEnumerable<string> images) => Texts.Get([ImagesMissing, images]);

    public static Message TokenExpires => Texts.Get();

    public static Message PluginsMissing(PodNetworkManifest manifest) => Texts.Get([manifest.Network]);

    public static Message UsesRemovedApi(string network, string api, int minor, string first) => Texts.Get([network, api, minor, first]);

    public static Message SupportUnknown(int minor) => Texts.Get([minor]);

    public static Message PairUntested(string network, int minor) => Texts.Get([network, minor]);
}

using System.Globalization;
using System.Text.RegularExpressions;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.PodNetworks;

/// <summary>Calico with the Kubernetes API as its datastore, as <c>calico.yaml</c> installs it.</summary>
/// <remarks>Source: https://docs.tigera.io/calico/latest/reference/configure-calico-node, and the manifests of 3.8 to 3.29.</remarks>
internal sealed partial class Calico : IKnownNetwork
{
    /// <summary>The port of BGP.</summary>
    public const int BgpPort = 179;

    /// <summary>The port on which kubelet asks for the health of calico-node.</summary>
    public const int HealthPort = 9099;

    private const string Pool = "CALICO_IPV4POOL_CIDR";
    private const string Method = "IP_AUTODETECTION_METHOD";
    private const string ManageCni = "CALICO_MANAGE_CNI";
    private const string CniVolume = "cni-net-dir";

    private readonly ManifestLines _lines;
    private readonly ManifestContainer _node;

    private Calico(ManifestLines lines, ManifestContainer node) => (_lines, _node) = (lines, node);

    public string Name => "Calico";

    public string? Range => _node.Value(Pool);

    public int Overhead =>
        IsOn("CALICO_IPV4POOL_VXLAN") ? 50
        : IsOn("CALICO_IPV4POOL_IPIP") ? 20
        : 0;

    // The first one is BGP, which also runs with VXLAN.
    public IReadOnlyList<string> Ports =>
        [
            "179/tcp",
            .. IsOn("CALICO_IPV4POOL_VXLAN") ? new[] { "4789/udp" } : [],
            .. IsOn("CALICO_IPV4POOL_IPIP") ? new[] { PodNetworkManifest.Ipip } : [],
            .. HasTypha ? new[] { "5473/tcp" } : [],
        ];

    public bool FindsMtu => Mtu < 0 || ManifestValue.Of(_lines[Mtu]) == "0";

    public bool BringsPlugins => true;

    /// <summary>True if this version is too old to renew the token of its CNI plugin.</summary>
    public bool KeepsFirstToken => _lines.Find(0, l => ImageBefore311().IsMatch(l)) >= 0;

    /// <summary>True from 3.31 on, which needs x86-64-v2 (projectcalico/calico#11352) and asks for Linux 5.10.</summary>
    public bool NeedsRecentHost => _lines.Find(0, l => ImageFrom331().IsMatch(l)) >= 0;

    /// <summary>The TCP ports on which it listens on every node.</summary>
    public IReadOnlyList<int> Listens => Setting("calico_backend") is "vxlan" or "none" ? [HealthPort] : [BgpPort, HealthPort];

    private bool HasTypha => Setting("typha_service_name") is not (null or "none");

    private int Mtu => _lines.Find(0, l => l.AsSpan().TrimStart().StartsWith("veth_mtu: ", StringComparison.Ordinal));

    /// <summary>
    /// Reads Calico's manifest. Null for another pod network, or if the manifest has changes that the panel cannot parse.
    /// </summary>
    public static Calico? Read(ManifestLines lines) =>
        ManifestContainer.Find(lines, "calico-node").ToList() is [var node] && (!node.Has(Pool) || node.Value(Pool) is not null)
            ? new Calico(lines, node)
            : null;

    /// <summary>True if the tokens of pods expire. Calico copies one to the host when its pod starts.</summary>
    public static bool TokensExpireIn(KubernetesVersion version) => version.IsAtLeast(1, 21);

    public void Fit(ClusterSpec spec)
    {
        // Interface names differ between hosts, and Calico's default is the first one it finds. The node's own address always selects the
        // right one.
        if (spec.PodInterface is null)
        {
            _node.AddNodeAddress();
        }

        _node.Set(Method, spec.PodInterface is { } names ? $"interface={names}" : $"can-reach={ManifestContainer.NodeAddress}");
        _node.Set(Pool, spec.PodSubnet);
        RenewToken();
        if (spec.PodMtu is { } mtu && Mtu >= 0)
        {
            _lines.Change(Mtu, ManifestValue.Replace(_lines[Mtu], mtu.ToString(CultureInfo.InvariantCulture)));
        }
    }

    // As in Calico's later manifests: https://github.com/projectcalico/node/issues/391. Also before 1.21, because clusters are upgraded.
    private void RenewToken()
    {
        var hasVolume = _lines.Find(0, l => l.AsSpan().TrimEnd().EndsWith($" name: {CniVolume}", StringComparison.Ordinal)) >= 0;
        if (hasVolume && !KeepsFirstToken && !_node.Has(ManageCni) && _node.TryMount(CniVolume, "/host/etc/cni/net.d"))
        {
            _node.Set(ManageCni, "true");
        }
    }

    private string? Setting(string name) =>
        _lines.Find(0, l => l.AsSpan().TrimStart().StartsWith($"{name}: ", StringComparison.Ordinal)) is >= 0 and var line
            ? ManifestValue.Of(_lines[line])
            : null;

    private bool IsOn(string mode) =>
        _node.Value(mode) is { } value
        && !value.Equals("Never", StringComparison.OrdinalIgnoreCase)
        && !value.Equals("Off", StringComparison.OrdinalIgnoreCase);

    [GeneratedRegex(@"^[ -]*image: \S*node:v3\.(\d|10)\.", RegexOptions.CultureInvariant)]
    private static partial Regex ImageBefore311();

    [GeneratedRegex(@"^[ -]*image: \S*node:v3\.(3[1-9]|[4-9]\d)\.", RegexOptions.CultureInvariant)]
    private static partial Regex ImageFrom331();
}

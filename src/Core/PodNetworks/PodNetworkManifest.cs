using System.Net;
using System.Text.RegularExpressions;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Networking;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Core.PodNetworks;

/// <summary>The manifest of a pod network, and the panel's changes to it.</summary>
public sealed partial class PodNetworkManifest
{
    /// <summary>The protocol IPIP in <see cref="Ports"/>. It has no ports.</summary>
    public const string Ipip = "IPIP";

    private static readonly IPNetwork LinkLocal = Ipv4Networks.Parse("169.254.0.0/16");

    private readonly string _text;

    /// <summary>Parses a manifest.</summary>
    public PodNetworkManifest(string text)
    {
        _text = text;
        var lines = new ManifestLines(text);
        var known = Known(lines);
        Network = known?.Name;
        Overhead = known?.Overhead ?? 0;
        Ports = known?.Ports ?? [];
        FindsMtu = known?.FindsMtu ?? true;
        BringsPlugins = known?.BringsPlugins ?? true;
        KeepsFirstToken = known is Calico { KeepsFirstToken: true };
        NeedsRecentHost = known is Calico { NeedsRecentHost: true };
        Listens = (known as Calico)?.Listens ?? [];
        Ranges =
            known is null ? [.. RangesIn(lines)]
            : Ipv4Networks.TryParse(known.Range, out var range) ? [range]
            : [];
    }

    /// <summary>Name of the network if the panel can adapt the manifest. Null if the panel applies it unchanged.</summary>
    public string? Network { get; }

    /// <summary>Address ranges in the manifest.</summary>
    public IReadOnlyList<IPNetwork> Ranges { get; }

    /// <summary>The Pod CIDR of the manifest. Null if the manifest contains none, or several ranges.</summary>
    public IPNetwork? Range => Ranges is [var range] ? range : null;

    /// <summary>Number of bytes that the network adds to packets between nodes.</summary>
    public int Overhead { get; }

    /// <summary>What nodes must accept from each other: ports such as <c>4789/udp</c>, and <see cref="Ipip"/>. Empty if unknown.</summary>
    public IReadOnlyList<string> Ports { get; }

    /// <summary>True if the network determines the MTU itself, or if this is unknown.</summary>
    public bool FindsMtu { get; }

    /// <summary>True if the network installs every CNI plugin that it uses, or if this is unknown.</summary>
    public bool BringsPlugins { get; }

    /// <summary>True for a Calico that is too old to renew the token of its CNI plugin.</summary>
    internal bool KeepsFirstToken { get; }

    /// <summary>True for a Calico that needs x86-64-v2 and asks for Linux 5.10.</summary>
    internal bool NeedsRecentHost { get; }

    /// <summary>The TCP ports that must be free on every node.</summary>
    internal IReadOnlyList<int> Listens { get; }

    /// <summary>A manifest of a package, or null if the panel has not stored its text.</summary>
    public static PodNetworkManifest? Of(PackageManifest package, string path) =>
        package.CniTexts?.TryGetValue(path, out var text) == true ? new PodNetworkManifest(text) : null;

    /// <summary>The panel's changes for a cluster in the unified diff format. Empty if there are none.</summary>
    public string Fit(ClusterSpec spec) => Fitted(spec).Diff();

    /// <summary>The manifest with these changes.</summary>
    internal ManifestLines Fitted(ClusterSpec spec)
    {
        var lines = new ManifestLines(_text);
        Known(lines)?.Fit(spec);
        return lines;
    }

    /// <summary>
    /// Objects of the manifest whose API version Kubernetes has removed, for example "policy/v1beta1 PodDisruptionBudget".
    /// </summary>
    public IReadOnlyList<string> NotServedBy(KubernetesVersion version) => [.. RetiredApis.In(new ManifestLines(_text), version)];

    // Canal consists of Flannel and Calico's network policies. It has its range in two places, and the panel applies it unchanged.
    private static IKnownNetwork? Known(ManifestLines lines) =>
        (Calico.Read(lines), Flannel.Read(lines)) switch
        {
            ({ } calico, null) => calico,
            (null, { } flannel) => flannel,
            _ => null,
        };

    // Ranges at the end of a line. Those in the middle of sentences are examples.
    private static IEnumerable<IPNetwork> RangesIn(ManifestLines lines) =>
        Enumerable
            .Range(0, lines.Count)
            .Where(i => !lines.IsEmpty(i))
            .Select(i => RangePattern().Match(lines[i]).Groups["range"].Value)
            .Where(r => r.Length > 0)
            .Select(r => Ipv4Networks.TryParse(r, out var range) ? range : default)
            .Where(r => r.PrefixLength is >= 8 and <= 24 && !Ipv4Networks.IsReserved(r.BaseAddress.ToString()) && !LinkLocal.Overlaps(r))
            .Distinct();

    [GeneratedRegex("""(?:^|[\s"'=:])(?<range>\d{1,3}(?:\.\d{1,3}){3}/\d{1,2})["',\s]*$""", RegexOptions.CultureInvariant)]
    private static partial Regex RangePattern();
}

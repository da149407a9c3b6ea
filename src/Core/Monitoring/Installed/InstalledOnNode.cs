using System.Text.RegularExpressions;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Networking;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Pki;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Monitoring;

/// <summary>What the panel has put on a node, as the node itself says. It can be older or newer than the cluster's record.</summary>
internal sealed partial record InstalledOnNode(ClusterMember Node)
{
    private static readonly string[] ServerFlags =
    [
        .. HardenedSettings.StandardFlags,
        HardenedSettings.AdmissionFlag,
        EncryptionSettings.Flag,
        .. AuditSettings.Flags(new()).Select(f => f.Name),
    ];

    public static string Script { get; } =
        ShellScript.Text("installed", ("LOADED", LoadImages.Record), ("FLAGS", string.Join('|', ServerFlags)));

    /// <summary>The owner's images, by their full names and their archives.</summary>
    public IReadOnlyList<(string Name, string Piece)> Images { get; init; } = [];

    /// <summary>True if a load or removal of images has ever succeeded on it.</summary>
    public bool HasImageList { get; init; }

    /// <summary>The addresses for which it has a unit.</summary>
    public Dictionary<SharedIp, string> Shares { get; init; } = [];

    /// <summary>The addresses whose unit a deployment has deleted.</summary>
    public Dictionary<SharedIp, string> Released { get; init; } = [];

    /// <summary>The settings of which it has files, with a checksum of the proxy or of the logins, or null without logins.</summary>
    public Dictionary<PullSetting, string?> PullsWith { get; init; } = [];

    /// <summary>Selected flags of the node's API server, or null if it has none.</summary>
    public PodPaths? Server { get; init; }

    /// <summary>The group in a master's admin.conf, or null unless a revocation has made it.</summary>
    public string? GroupOfAdmin { get; init; }

    /// <summary>When health's reading began. A slow host keeps its previous reading.</summary>
    public DateTimeOffset SeenAt { get; init; }

    /// <summary>True if it has a firewall that the panel has opened.</summary>
    public bool HasPanelsFirewall => FirewallLists.Count > 0;

    /// <summary>True if its firewall has the rules of version 1.2, which open the cluster's ports to everybody.</summary>
    public bool HasOpenFirewall => FirewallLists.Contains("open");

    /// <summary>True if its firewall has lost the panel's file or lines, as when a package has replaced them.</summary>
    public bool HasLostFirewallList => FirewallLists.Contains("lost");

    private IReadOnlyList<string> FirewallLists { get; init; } = [];

    private IReadOnlyList<string> KubeletFields { get; init; } = [];

    /// <summary>Null if the script has not run.</summary>
    public static InstalledOnNode? Parse(ClusterSpec spec, ClusterMember node, ILookup<string, string> lines)
    {
        if (!lines["installed"].Any() || spec.Adopted is not null)
        {
            return null;
        }

        // The simulator's kubeadm and kubelet have files of their own.
        var flags = lines["server-has"].Select(line => line.TrimStart('-').Split('=', 2)).Where(parts => parts.Length == 2).ToList();
        var hasServer = flags.Count > 0 && node.Role == NodeRole.ControlPlane && !spec.IsSimulator;
        return new(node)
        {
            Images = [.. lines["has-image"].Where(line => ImageLine().IsMatch(line)).Select(ImageOf).DistinctBy(image => image.Name)],
            HasImageList = lines["image-list"].Any(),
            Shares = Addresses(lines, "shares"),
            Released = Addresses(lines, "released"),
            PullsWith = Checksums(lines["pulls-with"]),
            Server = hasServer ? new([.. flags.Select(parts => (parts[0], parts[1]))], []) : null,
            GroupOfAdmin = node.Role == NodeRole.ControlPlane ? AdminGroup.Newest(lines["admin-group"]) : null,
            FirewallLists = [.. lines["firewall-members"].Take(2)],
            KubeletFields = spec.IsSimulator ? [] : [.. lines["kubelet-has"]],
        };
    }

    public static IEnumerable<(string Name, string Piece)> ImagesOf(ClusterSpec spec) => (spec.Images ?? []).Select(i => (i.Name, i.Piece));

    /// <summary>The addresses that it shares, although the spec has another or none for it.</summary>
    public IEnumerable<SharedIp> StrayAddresses(ClusterSpec spec) =>
        Shares.Keys.Where(ip => Shares[ip] != ip.AddressIn(spec) || !ip.IsSharedBy(spec, Node));

    /// <summary>True for a master whose admin.conf is from before a revocation that another master has got.</summary>
    public bool HasRevokedAdmin(IEnumerable<InstalledOnNode> all) =>
        Server is not null && GroupOfAdmin != AdminGroup.Newest(all.Select(n => n.GroupOfAdmin).Append(GroupOfAdmin));

    /// <summary>True if its firewall has a list of members, and not the one with this <see cref="FirewallMembers.Checksum"/>.</summary>
    public bool AdmitsOthersThan(string checksum) => !HasOpenFirewall && FirewallLists.Any(list => list != checksum);

    public bool HasOtherFlags(ClusterSpec spec) => Server is not null && PanelFlags.On(Server, spec) != PanelFlags.Of(spec);

    /// <summary>True if a change of settings has not reached its kubelet or its runtime.</summary>
    public bool HasMissedSettings(ClusterSpec spec)
    {
        var lacksCiphers = spec.Hardening is not null && Lacks("tlsCipherSuites");
        var lacksSeccomp = HardenedSettings.IsStrict(spec) && Lacks("seccompDefault");
        return spec.HasMissedSettings(Node) || lacksCiphers || lacksSeccomp;

        // Without its first field, the file is missing or in a form that the script does not read.
        bool Lacks(string field) =>
            KubeletFields.Contains("kind:") && !KubeletFields.Contains($"{field}:") && !HardeningProfile.Mentions(spec, field);
    }

    private static (string Name, string Piece) ImageOf(string line)
    {
        var words = line.Split(' ');
        return (ImageName.Full(words[1]), words[0]);
    }

    private static Dictionary<SharedIp, string> Addresses(ILookup<string, string> lines, string word) =>
        SharedIp
            .All.SelectMany(ip => lines[$"{word}-{ip.Name}"].Where(Ipv4Networks.IsIPv4).Take(1), (ip, address) => (ip, address))
            .ToDictionary();

    // cksum prints the checksum, and then the length.
    private static Dictionary<PullSetting, string?> Checksums(IEnumerable<string> lines) =>
        (
            from setting in PullSettings.All
            from words in lines.Select(line => line.Split(' ')).Where(words => words[0] == $"{setting}").Take(1)
            select (setting, words is [_, { Length: <= 10 } sum, not "0"] ? sum : null)
        ).ToDictionary();

    // Scripts for other nodes can contain both.
    [GeneratedRegex(@"^[0-9a-f]{1,64} [A-Za-z0-9][\w.:/@-]{0,254}\z", RegexOptions.ECMAScript)]
    private static partial Regex ImageLine();
}

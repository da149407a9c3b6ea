using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Core.ClusterFiles;

/// <summary>The field <c>spec</c>, which <c>cluster.schema.json</c> describes. Null is what a file leaves out.</summary>
internal sealed record FileSpec
{
    public string? Version { get; init; }
    public string? Package { get; init; }
    public Login? Ssh { get; init; }
    public IReadOnlyList<Node>? Masters { get; init; }
    public IReadOnlyList<Node>? Workers { get; init; }
    public string? PodSubnet { get; init; }
    public string? ServiceSubnet { get; init; }
    public string? DnsDomain { get; init; }
    public string? ApiServerName { get; init; }
    public string? VirtualIp { get; init; }
    public string? CniManifest { get; init; }
    public string? PodInterface { get; init; }
    public int? PodMtu { get; init; }
    public LoadBalancerKind? LoadBalancer { get; init; }
    public KubeProxyMode? KubeProxyMode { get; init; }
    public int? CertificateYears { get; init; }
    public bool? AllowCgroupV1 { get; init; }
    public IReadOnlyList<string>? ExtraSans { get; init; }
    public string? FloatingIp { get; init; }
    public string? GatewayIp { get; init; }
    public int? EtcdQuotaGiB { get; init; }
    public IReadOnlyList<string>? AddOns { get; init; }
    public IReadOnlyList<string>? WithoutAddOns { get; init; }
    public IReadOnlyList<string>? Images { get; init; }
    public HardeningLevel? Hardening { get; init; }
    public bool? EncryptsSecrets { get; init; }
    public bool? WithoutKubeProxy { get; init; }
    public bool? WithoutCoreDns { get; init; }
    public bool? WorkloadsOnMasters { get; init; }
    public IReadOnlyList<string>? LoadBalancerIps { get; init; }
    public bool? Metrics { get; init; }
    public PartialAuditLog? AuditLog { get; init; }
    public Schedule? Backups { get; init; }
    public IReadOnlyList<Registry>? Registries { get; init; }
    public Proxy? ImageProxy { get; init; }
    public string? DataDirectory { get; init; }
    public IReadOnlyList<File>? Files { get; init; }
    public IReadOnlyList<Patch>? Patches { get; init; }
    public string? KubeadmConfiguration { get; init; }

    /// <summary>The add-ons that a package must have for this file.</summary>
    public IReadOnlyList<string> NeededAddOns() => [.. (AddOns ?? []).Union(LoadBalancerIps is [_, ..] ? [AddOn.MetalLb] : [])];

    internal sealed record Login(string? Credential, string? User, int? Port, string? Bastion);

    internal sealed record Node(string Host, string? Address, Login? Ssh, string? NodeAddress, IReadOnlyList<string>? Labels);

    internal sealed record Schedule(string? Cron, string? TimeZone);

    internal sealed record Registry(string Host, IReadOnlyList<string>? Mirrors, string? Ca, string? User, string? PasswordFrom);

    internal sealed record Proxy(string Url, string? User, string? PasswordFrom, IReadOnlyList<string>? NoProxy);

    internal sealed record File(string Path, string? ContentFrom);

    internal sealed record Patch(string Target, PatchType? Type, IReadOnlyList<string>? Nodes, string Text);
}

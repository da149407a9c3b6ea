using System.Text.Json.Serialization;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Clusters;

/// <summary>What users set for a cluster, with the defaults. The wizard, the API and the plans all use this one definition.</summary>
/// <remarks>
/// The settings are stored under these names, as part of a <see cref="ClusterSpec"/>. A cluster that was stored before a setting existed
/// gets its default, which must therefore describe such a cluster.
/// </remarks>
public record ClusterSettings
{
    /// <summary>The Pod CIDR. The pod network's manifest can require another default.</summary>
    public string PodSubnet { get; init; } = "100.64.0.0/10";

    /// <summary>The Service CIDR. It is smaller than kubeadm's default, so that it does not contain the default virtual IP.</summary>
    public string ServiceSubnet { get; init; } = "10.96.0.0/16";

    /// <summary>The DNS domain of the cluster.</summary>
    public string DnsDomain { get; init; } = "cluster.local";

    /// <summary>The name that all nodes use for the API server.</summary>
    public string ApiServerName { get; init; } = "apiserver.cluster.local";

    /// <summary>The address of that name on workers. Each worker's kernel serves it, and nobody announces it on the network.</summary>
    public string VirtualIp { get; init; } = "10.103.97.2";

    /// <summary>Additional API server names (SANs).</summary>
    public IReadOnlyList<string> ExtraSans { get; init; } = [];

    /// <summary>An address in the masters' subnet that a ready master holds for clients outside the cluster, or null.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public string? FloatingIp { get; init; }

    /// <summary>An address that a node with a running gateway holds for the clients of applications, or null.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public string? GatewayIp { get; init; }

    /// <summary>
    /// Interface for pod traffic between nodes: a name or a regular expression. Null selects the one with the node's address.
    /// </summary>
    public string? PodInterface { get; init; }

    /// <summary>MTU for the pod network's manifest. Null in a request computes it, and null in a spec keeps the manifest's own.</summary>
    public int? PodMtu { get; init; }

    /// <summary>The requested load balancer of all workers. Null selects it for each worker by its kernel and tools.</summary>
    public LoadBalancerKind? LoadBalancer { get; init; }

    /// <summary>The mode of kube-proxy.</summary>
    public KubeProxyMode KubeProxyMode { get; init; }

    /// <summary>Validity of the certificates, in years.</summary>
    public int CertificateYears { get; init; } = Validity.DefaultYears;

    /// <summary>The maximum size of etcd's database, in GiB. Null keeps etcd's default.</summary>
    public int? EtcdQuotaGiB { get; init; }

    /// <summary>True if nodes can have cgroup v1 although their version of Kubernetes does not start with it by default.</summary>
    public bool AllowsCgroupV1 { get; init; }

    /// <summary>
    /// The user's own kubeadm configuration: YAML documents without secrets, or null. A spec keeps the part that is added to the panel's.
    /// </summary>
    public string? KubeadmConfiguration { get; init; }

    /// <summary>Patches for what kubeadm writes, in the order in which they apply. Null if there are none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public IReadOnlyList<KubeadmPatch>? Patches { get; init; }

    /// <summary>True if the cluster has no kube-proxy, because its pod network serves Services.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool WithoutKubeProxy { get; init; }

    /// <summary>True if the cluster does not have kubeadm's CoreDNS.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool WithoutCoreDns { get; init; }

    /// <summary>True if masters also run ordinary pods. The labels and taints that users have chosen for a node take precedence.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool WorkloadsOnMasters { get; init; }

    /// <summary>The ranges from which MetalLB gives addresses to LoadBalancer Services. Null if there are none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public IReadOnlyList<string>? LoadBalancerIps { get; init; }

    /// <summary>True if the control plane, kube-proxy and the gateway serve their metrics on the nodes' addresses.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool Metrics { get; init; }

    /// <summary>Files that every master gets. Null if there are none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public IReadOnlyList<MasterFile>? Files { get; init; }

    /// <summary>The audit log of the API servers. Null if it is off.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public AuditLog? AuditLog { get; init; }

    /// <summary>True if the API servers encrypt Secrets in etcd with a key that the panel has made.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool EncryptsSecrets { get; init; }

    /// <summary>Secure settings beneath all others, or null for kubeadm's defaults.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public HardeningProfile? Hardening { get; init; }

    /// <summary>Mirrors, CAs and logins of container registries, for all nodes. Null if there are none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public IReadOnlyList<Registry>? Registries { get; init; }

    /// <summary>The HTTP proxy through which the container runtimes pull images, or null.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public ImageProxy? ImageProxy { get; init; }

    /// <summary>A directory on another disk of each node, for images and the data of kubelet, etcd and the panel. Null for none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public string? DataDirectory { get; init; }

    /// <summary>The names and addresses that users have chosen for clients outside the cluster.</summary>
    public IReadOnlyList<string> OutsideNames() => FloatingIp is null ? ExtraSans : [.. ExtraSans, FloatingIp];

    /// <summary>True if kube-proxy gives every node the addresses of LoadBalancer Services, instead of translating them.</summary>
    public bool NodesHaveLoadBalancerIps() => LoadBalancerIps is not null && KubeProxyMode == KubeProxyMode.Ipvs && !WithoutKubeProxy;

    /// <summary>Splits a text field into names, which line breaks, blanks or commas separate.</summary>
    public static IReadOnlyList<string> SplitSans(string? text) =>
        [.. (text ?? "").Split([' ', ',', '\r', '\n'], StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)];
}

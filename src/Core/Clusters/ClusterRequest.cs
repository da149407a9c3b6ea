using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Clusters;

/// <summary>A request for a new cluster, as the wizard and the API fill it in. <see cref="ClusterSpec"/> is the planned result.</summary>
public sealed class ClusterRequest
{
    /// <summary>The Pod CIDR if neither the user nor the pod network's manifest sets another.</summary>
    public const string DefaultPodSubnet = "100.64.0.0/10";

    /// <summary>ID of the new cluster. The request sets it, so that the previewed plan and the started plan are equal.</summary>
    public Guid ClusterId { get; init; } = Guid.NewGuid();

    /// <summary>Name of the new cluster.</summary>
    public string Name { get; set; } = "";

    /// <summary>ID of the package to install.</summary>
    public Guid? PackageId { get; set; }

    /// <summary>Names of the package's add-ons to apply.</summary>
    public IReadOnlyList<string> AddOns { get; set; } = [];

    /// <summary>Hosts that become masters, in the order in which they join.</summary>
    public List<Guid> MasterHostIds { get; set; } = [];

    /// <summary>Hosts that become workers.</summary>
    public List<Guid> WorkerHostIds { get; set; } = [];

    /// <summary>The members that the cluster already has. Empty for a new one.</summary>
    public IReadOnlyList<ClusterMember> Members { get; init; } = [];

    /// <summary>The future role of a host.</summary>
    /// <param name="hostId">One of <see cref="MasterHostIds"/> or <see cref="WorkerHostIds"/>.</param>
    public NodeRole RoleOf(Guid hostId) => MasterHostIds.Contains(hostId) ? NodeRole.ControlPlane : NodeRole.Worker;

    /// <summary>
    /// The addresses that other nodes use, by host ID, if the user has chosen them. Otherwise <see cref="ClusterMember.AddressOf"/> selects
    /// them.
    /// </summary>
    public Dictionary<Guid, string> Addresses { get; set; } = [];

    /// <summary>The labels and taints of the new nodes, by host ID, as <see cref="NodeLabels"/> reads them.</summary>
    public Dictionary<Guid, string> Labels { get; set; } = [];

    /// <summary>The Pod CIDR.</summary>
    public string PodSubnet { get; set; } = DefaultPodSubnet;

    /// <summary>The Service CIDR. It is smaller than kubeadm's default, so that it does not contain the default virtual IP.</summary>
    public string ServiceSubnet { get; set; } = "10.96.0.0/16";

    /// <summary>The DNS domain of the cluster.</summary>
    public string DnsDomain { get; set; } = "cluster.local";

    /// <summary>The name that nodes use for the API server.</summary>
    public string ApiServerName { get; set; } = "apiserver.cluster.local";

    /// <summary>The address of that name on workers.</summary>
    public string VirtualIp { get; set; } = "10.103.97.2";

    /// <summary>
    /// Path of the CNI manifest in the package, or <see cref="ClusterSpec.OwnNetwork"/>. Null selects the package's only manifest.
    /// </summary>
    public string? CniManifest { get; set; }

    /// <summary>
    /// Interface for pod traffic between nodes: a name or a regular expression. Null selects the one with the node's address.
    /// </summary>
    public string? PodInterface { get; set; }

    /// <summary>MTU of the pods' interfaces. Null computes it from the hosts' network.</summary>
    public int? PodMtu { get; set; }

    /// <summary>What serves the virtual IP. Null selects it for each worker by its kernel and tools.</summary>
    public LoadBalancerKind? LoadBalancer { get; set; }

    /// <summary>How kube-proxy routes Service traffic to pods.</summary>
    public KubeProxyMode KubeProxyMode { get; set; }

    /// <summary>Validity of the certificates, in years.</summary>
    public int CertificateYears { get; set; } = Clusters.Validity.DefaultYears;

    /// <summary>The maximum size of etcd's database, in GiB. Null keeps etcd's default.</summary>
    public int? EtcdQuotaGiB { get; set; }

    /// <summary>True if nodes can have cgroup v1 although their version of Kubernetes does not start with it by default.</summary>
    public bool AllowCgroupV1 { get; set; }

    /// <summary>The user's own kubeadm configuration: one or several YAML documents. Null or blank if there is none.</summary>
    public string? KubeadmConfiguration { get; set; }

    /// <summary>The cgroup driver of the cluster that the hosts join. Null for a new cluster.</summary>
    public CgroupDriver? CgroupDriver { get; init; }

    /// <summary>Additional API server names (SANs).</summary>
    public List<string> ExtraSans { get; set; } = [];

    /// <summary>Warnings of the preflight checks that the user has accepted. The deployment keeps them.</summary>
    public IReadOnlyList<string> AcceptedWarnings { get; set; } = [];

    /// <summary>Splits a text field into names, which line breaks, blanks or commas separate.</summary>
    public static IReadOnlyList<string> SplitSans(string? text) =>
        [.. (text ?? "").Split([' ', ',', '\r', '\n'], StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)];
}

using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Networking;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Pki;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Changes;

/// <summary>A node that another tool has made, as its own files describe it. Reading it needs no API.</summary>
/// <param name="Host">Its host, with facts.</param>
/// <param name="Values">The lines of <c>read-found-node.sh</c>.</param>
internal sealed record FoundNode(Host Host, ILookup<string, string> Values, IReadOnlyList<NodeCertificate> Certificates)
{
    private const string NodePrefix = "CN=system:node:";
    private const string KubeletConfig = "/var/lib/kubelet/config.yaml";
    private const int LongestValue = 253;

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(50);

    public static string Script { get; } = ShellScript.Text("read-found-node");

    /// <summary>The credentials in a master's <c>admin.conf</c>. Null on workers, and if that file is invalid.</summary>
    public AdminKubeconfig? Administrator { get; init; }

    public bool IsMaster => MasterAddress is not null;

    /// <summary>The name in kubelet's certificate, because the hostname can have changed since the node joined.</summary>
    public string Name =>
        Certificates
            .SelectMany(c => c.File is KubeletFiles.ClientFile or "/etc/kubernetes/kubelet.conf" ? c.Subject.Split(", ") : [])
            .FirstOrDefault(part => part.StartsWith(NodePrefix, StringComparison.Ordinal))
            ?[NodePrefix.Length..]
        ?? ClusterMember.NodeNameOf(Host.Facts!);

    /// <summary>Null for a runtime that the panel does not know, such as CRI-O or cri-dockerd.</summary>
    public RuntimeKind? Runtime =>
        RuntimeEndpoint switch
        {
            null when this["kubelet-network-plugin"] == "cni" => RuntimeKind.Docker,
            null => RuntimeKind.Containerd,
            var socket when socket.EndsWith("/run/containerd/containerd.sock", StringComparison.Ordinal) => RuntimeKind.Containerd,
            _ => null,
        };

    public string? RuntimeEndpoint => this["kubelet-container-runtime-endpoint"];

    /// <summary>The tools whose traces it has.</summary>
    public IEnumerable<string> Makers => Values["maker"];

    public string? KubeletVersion => this["kubelet"];

    public bool KubeletIsActive => this["kubelet-state"] == "active";

    public bool KubeletAllowsSwap => Values.Contains("swap");

    public CgroupDriver CgroupDriver => this["cgroup-driver"] == "systemd" ? CgroupDriver.Systemd : CgroupDriver.Cgroupfs;

    /// <summary>Null if kubelet's configuration is not where kubeadm puts it.</summary>
    public string? DnsDomain => HasUsualKubeletConfig ? this["domain"] ?? "" : null;

    /// <summary>True if kubeadm and kubelet are in one of the usual folders.</summary>
    public bool HasPrograms => Values.Contains("programs");

    /// <summary>True if an update of the system's packages would replace kubelet.</summary>
    public bool HasUnheldPackages => this["package"] == "free";

    public bool HasRenewalTimer => Values.Contains("timer");

    public bool HasPanelData => Values.Contains("panel-data");

    /// <summary>The files and programs that the panel needs and does not find.</summary>
    public IEnumerable<string> Lacks => Values["lacks"];

    /// <summary>The programs that a take-over would bring to this node.</summary>
    public IReadOnlyList<string> ToolsOfPanel => Host.Facts is { } facts ? HostTools.OfPanelFor(facts) : [];

    /// <summary>The programs on it that balance requests to the API.</summary>
    public IEnumerable<string> Balancers => Values["balancer"];

    /// <summary>The address that lvscare serves.</summary>
    public string? VirtualIp => this["virtual-ip"];

    /// <summary>The name of kubelet's server with each of its addresses, after a blank.</summary>
    public IEnumerable<string> ServerAddresses => Values["resolves"];

    public IEnumerable<string> CniFiles => Values["network"];

    public bool HasRunKubeProxy => Values["pod"].Contains("kube-proxy");

    public bool HasRunCoreDns => Values["pod"].Contains("coredns");

    /// <summary>The usual paths of kubeadm that it does not use.</summary>
    public IEnumerable<string> MovedPaths =>
        new (string Path, bool IsMoved)[]
        {
            ("/etc/kubernetes/pki", Values.Contains("linked") || (IsMaster && this["client-ca"] != "/etc/kubernetes/pki/ca.crt")),
            ("/var/lib/etcd", this["etcd-data"] is not (null or "/var/lib/etcd") || Values.Contains("etcd-volume")),
            ("/var/lib/kubelet", this["kubelet-root-dir"]?.TrimEnd('/') is not (null or "/var/lib/kubelet")),
            (KubeletConfig, !HasUsualKubeletConfig),
        }
            .Where(p => p.IsMoved)
            .Select(p => p.Path);

    /// <summary>The address of its API server. Like the properties below, only masters have it.</summary>
    public string? MasterAddress => this["master"];

    public string? ApiPort => this["port"];

    public string? ApiVersion => this["version"];

    public bool ApiResponds => Values.Contains("api");

    /// <summary>The server in <c>admin.conf</c>.</summary>
    public string? Endpoint => this["endpoint"];

    public string? ServiceSubnet => this["services"];

    /// <summary>The Pod CIDR of the controller manager. kubeadm's configuration can lack it.</summary>
    public string? PodSubnet => this["pods"];

    public bool KubeadmLacksPodSubnet => Values.Contains("kubeadm-pods");

    public bool HasEtcd => Values.Contains("etcd-data");

    public string? EtcdVersion => this["etcd"];

    /// <summary>The names of the control plane's flags.</summary>
    public IEnumerable<string> Flags => Values["flag"];

    public IEnumerable<string> FeatureGates => Values["gate"];

    /// <summary>The addresses of the Nodes that it knows.</summary>
    public IEnumerable<string> Peers => Values["peer"];

    public IEnumerable<string> MasterPeers => Values["master-peer"];

    private ILookup<string, string> Values { get; } = Values;

    private bool HasUsualKubeletConfig => this["kubelet-config"] == KubeletConfig;

    private string? this[string key] => Values[key].FirstOrDefault();

    /// <summary>Null if the host is no node.</summary>
    /// <exception cref="HostException">The host does not respond, or its answer is invalid.</exception>
    public static async Task<FoundNode?> ReadAsync(Host host, IHostSession session, DateTimeOffset now, CancellationToken cancellationToken)
    {
        var described = await session.RunAsync(new(AdoptionMessages.ReadNode, Script, Timeout), cancellationToken);
        var values = HostAnswer.Read(host.Name, AdoptionMessages.NodeAnswer, described.Output, text => Parse(text, described.Redactor));
        if (!values.Contains("authority"))
        {
            return null;
        }

        var certificates = await session.RunAsync(
            new(MonitoringMessages.ReadCertificates, CertificateScript.Text, Timeout),
            cancellationToken
        );
        var node = new FoundNode(host, values, CertificateScript.Parse(Unknown(host), certificates, now));
        if (!node.IsMaster)
        {
            return node;
        }

        try
        {
            var kubeconfig = await session.RunAsync(
                new(AdoptionMessages.ReadKubeconfig, "cat /etc/kubernetes/admin.conf", Timeout),
                cancellationToken
            );
            return node with { Administrator = AdminKubeconfig.Read(kubeconfig.Output) };
        }
        catch (FormatException)
        {
            return node;
        }
    }

    /// <summary>A host as a member, before its name and role are known.</summary>
    public static ClusterMember Unknown(Host host) => new(host.Id, host.Name, host.Name, host.Address, NodeRole.Worker);

    /// <summary>All IPv4 addresses under which the cluster can know a host.</summary>
    public static IEnumerable<string> AddressesOf(Host host) =>
        (host.Facts is { } facts ? ClusterMember.AddressesOf(facts) : []).Select(a => a.Address).Prepend(host.Address);

    /// <summary>True if it has the CA of the cluster that these credentials are for.</summary>
    public bool BelongsTo(AdminKubeconfig cluster)
    {
        try
        {
            using var authority = X509CertificateLoader.LoadCertificate(Convert.FromBase64String(this["authority"]!));
            return cluster.Trusts(authority);
        }
        catch (Exception e) when (e is FormatException or CryptographicException)
        {
            return false;
        }
    }

    /// <param name="known">The addresses of the cluster's Nodes, which tell the right one of a host with several.</param>
    public ClusterMember AsMember(IReadOnlyCollection<string> known) =>
        new(
            Host.Id,
            Host.Name,
            Name,
            MasterAddress
                ?? this["kubelet-node-ip"]
                ?? AddressesOf(Host).FirstOrDefault(known.Contains)
                ?? ClusterMember.AddressOf(Host, new())
                ?? Host.Address,
            IsMaster ? NodeRole.ControlPlane : NodeRole.Worker
        )
        {
            GeneratedName = Host.Facts!.GeneratedName,
        };

    // A password that is a part of an address must not redact that address. Every value that is shown is checked first, or cleaned here.
    private static ILookup<string, string> Parse(string text, Redactor redactor) =>
        HostAnswer
            .Lines(text)
            .SelectMany(line => line, (line, value) => (line.Key, Value: value))
            .ToLookup(
                line => line.Key,
                line =>
                    line.Key == "authority" || Ipv4Networks.IsIPv4(line.Value)
                        ? line.Value
                        : redactor.Clean(HostAnswer.Text(AdoptionMessages.NodeAnswer, line.Value, LongestValue))
            );
}

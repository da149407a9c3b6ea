namespace ClusterPanel.Core.Pki;

/// <summary>
/// A certificate or kubeconfig of a master that <c>kubeadm certs renew</c> can renew. Source:
/// https://kubernetes.io/docs/reference/setup-tools/kubeadm/kubeadm-certs/
/// </summary>
/// <param name="Name">kubeadm's name for it, for example <c>apiserver</c>, <c>etcd-server</c> or <c>admin.conf</c>.</param>
/// <param name="File">Path in <c>/etc/kubernetes</c>. The path of a certificate has no extension.</param>
/// <param name="Authority">Path of the signing CA in <c>/etc/kubernetes/pki</c>, without the extension.</param>
/// <param name="Component">The static pod that reads the file at its start, or null.</param>
public sealed record RenewableCertificate(string Name, string File, string Authority, string? Component)
{
    /// <summary>The name for kubelet's serving and client certificates.</summary>
    public const string Kubelet = "kubelet";

    /// <summary>The name for certificates that components sign for themselves at their start.</summary>
    public const string InMemory = "in-memory";

    private const string ApiServer = "kube-apiserver",
        Etcd = "etcd",
        ControllerManager = "kube-controller-manager",
        Scheduler = "kube-scheduler";

    /// <summary>The certificates and kubeconfigs of a master, in kubeadm's order.</summary>
    public static IReadOnlyList<RenewableCertificate> All { get; } =
    [
        new("admin.conf", "admin.conf", "ca", null),
        new("super-admin.conf", "super-admin.conf", "ca", null),
        new("apiserver", "pki/apiserver", "ca", ApiServer),
        new("apiserver-etcd-client", "pki/apiserver-etcd-client", "etcd/ca", ApiServer),
        new("apiserver-kubelet-client", "pki/apiserver-kubelet-client", "ca", ApiServer),
        new("controller-manager.conf", "controller-manager.conf", "ca", ControllerManager),
        new("etcd-healthcheck-client", "pki/etcd/healthcheck-client", "etcd/ca", null),
        new("etcd-peer", "pki/etcd/peer", "etcd/ca", Etcd),
        new("etcd-server", "pki/etcd/server", "etcd/ca", Etcd),
        new("front-proxy-client", "pki/front-proxy-client", "front-proxy-ca", ApiServer),
        new("scheduler.conf", "scheduler.conf", "ca", Scheduler),
    ];

    /// <summary>Every name that a request can contain.</summary>
    public static IReadOnlyList<string> Names { get; } = [.. All.Select(c => c.Name), Kubelet, InMemory];

    /// <summary>True for a kubeconfig, which contains its certificate.</summary>
    public bool IsKubeconfig => File.EndsWith(".conf", StringComparison.Ordinal);

    /// <summary>Absolute path of the kubeconfig or certificate on masters.</summary>
    public string Path => $"/etc/kubernetes/{File}{(IsKubeconfig ? "" : ".crt")}";

    /// <summary>
    /// Components with certificates, in the order of their restart. The API server is a client of etcd and therefore follows it.
    /// </summary>
    public static IReadOnlyList<string> Components { get; } = [Etcd, ApiServer, ControllerManager, Scheduler];

    /// <summary>The components that must restart to use renewed certificates.</summary>
    /// <param name="names">Names of the certificates.</param>
    public static IEnumerable<string> Restarted(IReadOnlyCollection<string> names) =>
        Components.Where(c => (c != Etcd && names.Contains(InMemory)) || All.Any(r => r.Component == c && names.Contains(r.Name)));

    /// <summary>True if clients of the API notice a restart of the component.</summary>
    public static bool IsNoticed(string component) => component is Etcd or ApiServer;

    /// <summary>The name for renewing a node's certificate. Null for CAs.</summary>
    /// <param name="file">File of the certificate.</param>
    /// <param name="inMemory">True if a component has it in memory.</param>
    public static string? NameOf(string file, bool inMemory) =>
        file switch
        {
            _ when inMemory => InMemory,
            "/root/.kube/config" => "admin.conf",
            "/etc/kubernetes/kubelet.conf" => Kubelet,
            _ when file.StartsWith("/var/lib/kubelet/", StringComparison.Ordinal) => Kubelet,
            _ => All.FirstOrDefault(c => file == c.Path)?.Name,
        };
}

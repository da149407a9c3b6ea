using System.Globalization;
using System.Net;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Networking;

namespace ClusterPanel.Core.Pki;

/// <summary>
/// The certificates and kubeconfigs of masters. kubeadm keeps existing files if the right CA has signed them and they are valid for every
/// name that it needs. The lists here contain more names than kubeadm's own.
/// </summary>
/// <remarks>
/// Sources: https://kubernetes.io/docs/setup/best-practices/certificates/ and kubeadm's phases certs and kubeconfig. Kubernetes 1.29
/// introduced the group <c>kubeadm:cluster-admins</c> and <c>super-admin.conf</c>.
/// </remarks>
public static class MasterCertificates
{
    /// <summary>Path of the cluster CA's certificate without the extension.</summary>
    public const string ClusterAuthority = "ca";

    private const string FrontProxyCa = "front-proxy-ca",
        EtcdCa = "etcd/ca";
    private const string Masters = AdminGroup.Irrevocable;

    /// <summary>The CAs: paths without the extension, and common names.</summary>
    public static IReadOnlyList<(string Name, string CommonName)> Authorities { get; } =
    [(ClusterAuthority, "kubernetes"), (FrontProxyCa, "front-proxy-ca"), (EtcdCa, "etcd-ca")];

    /// <summary>The certificates that these CAs sign.</summary>
    /// <param name="master">The master that uses them.</param>
    /// <param name="sans">Additional API server names from <c>certSANs</c> of the running cluster.</param>
    public static IReadOnlyList<LeafCertificate> Leaves(ClusterSpec spec, ClusterMember master, IEnumerable<string> sans)
    {
        IReadOnlyList<string> etcd = ["localhost", master.NodeName, "127.0.0.1", "::1", master.Address];
        var etcdGroup = spec.Version.Release.HasSuperAdmin ? null : Masters;
        return
        [
            new("apiserver", ClusterAuthority, new("kube-apiserver", null, CertificateUsage.Server, ApiServerNames(spec, master, sans))),
            new(
                "apiserver-kubelet-client",
                ClusterAuthority,
                new("kube-apiserver-kubelet-client", Admins(spec), CertificateUsage.Client, [])
            ),
            new("front-proxy-client", FrontProxyCa, new("front-proxy-client", null, CertificateUsage.Client, [])),
            new("etcd/server", EtcdCa, new(master.NodeName, null, CertificateUsage.Server | CertificateUsage.Client, etcd)),
            new("etcd/peer", EtcdCa, new(master.NodeName, null, CertificateUsage.Server | CertificateUsage.Client, etcd)),
            new("etcd/healthcheck-client", EtcdCa, new("kube-etcd-healthcheck-client", etcdGroup, CertificateUsage.Client, [])),
            new("apiserver-etcd-client", EtcdCa, new("kube-apiserver-etcd-client", etcdGroup, CertificateUsage.Client, [])),
        ];
    }

    /// <summary>The kubeconfigs of every master.</summary>
    /// <param name="master">The master that uses them.</param>
    public static IReadOnlyList<KubeconfigProfile> Kubeconfigs(ClusterSpec spec, ClusterMember master)
    {
        // kubeadm refuses files with another address than it would write, which is the master's own since 1.19.1
        // (https://github.com/kubernetes/kubernetes/pull/94398). On a master, the endpoint leads to the same API server.
        var ownApiServer =
            spec.Version >= new KubernetesVersion(1, 19, 1)
                ? string.Create(CultureInfo.InvariantCulture, $"https://{master.Address}:{spec.ApiServerPort}")
                : Endpoint(spec);
        return
        [
            Admin(spec),
            new("controller-manager.conf", "system:kube-controller-manager", null, ownApiServer),
            new("scheduler.conf", "system:kube-scheduler", null, ownApiServer),
        ];
    }

    /// <summary>The administrator's kubeconfig, as kubeadm makes it.</summary>
    public static KubeconfigProfile Admin(ClusterSpec spec) => new("admin.conf", AdminGroup.User, Admins(spec), Endpoint(spec));

    /// <summary>The kubeconfigs that the first master needs before kubeadm init.</summary>
    /// <param name="master">The first master.</param>
    public static IReadOnlyList<KubeconfigProfile> KubeconfigsOfFirst(ClusterSpec spec, ClusterMember master) =>
        [
            .. Kubeconfigs(spec, master),
            KubeletKubeconfig(spec, master),
            .. spec.Version.Release.HasSuperAdmin
                ? new[] { new KubeconfigProfile("super-admin.conf", "kubernetes-super-admin", Masters, Endpoint(spec)) }
                : [],
        ];

    /// <summary>The kubeconfig of a kubelet.</summary>
    /// <param name="member">A master or worker.</param>
    public static KubeconfigProfile KubeletKubeconfig(ClusterSpec spec, ClusterMember member) =>
        new("kubelet.conf", $"system:node:{member.NodeName}", "system:nodes", Endpoint(spec));

    /// <summary>
    /// The serving certificate of a kubelet. kubelet uses an existing one. Otherwise it signs one itself, which is valid for a year and
    /// never renewed.
    /// </summary>
    /// <param name="member">A master or worker.</param>
    public static CertificateProfile Kubelet(ClusterMember member) =>
        new($"system:node:{member.NodeName}", "system:nodes", CertificateUsage.Server, [member.NodeName, member.Address]);

    /// <summary>The client certificate of a kubelet.</summary>
    /// <param name="member">A master or worker.</param>
    public static CertificateProfile KubeletClient(ClusterMember member) =>
        Kubelet(member) with
        {
            Usage = CertificateUsage.Client,
            Names = [],
        };

    /// <summary>The names of the API server's certificate that are in kubeadm's configuration (<c>certSANs</c>).</summary>
    /// <remarks>
    /// Administrators connect to a master's address, workers to the virtual IP, and the panel to a forwarded port on loopback.
    /// </remarks>
    public static IEnumerable<string> Sans(ClusterSpec spec) =>
        new[] { spec.ApiServerName, "127.0.0.1", spec.VirtualIp }
            .Concat(spec.ControlPlane.Select(m => m.Address))
            .Concat(spec.OutsideNames())
            // An adopted cluster may have no virtual IP.
            .Where(name => name.Length > 0)
            .Distinct(StringComparer.Ordinal);

    /// <summary>
    /// True for a name or address that kubeadm accepts (ValidateCertSANs): no capitals, and a wildcard only as the first label.
    /// </summary>
    internal static bool IsSan(string? san) =>
        san is not null
        && (
            DnsName.IsServer(san.StartsWith("*.", StringComparison.Ordinal) ? san[2..] : san)
            || (IPAddress.TryParse(san, out _) && HostRules.IsAddress(san))
        );

    private static IReadOnlyList<string> ApiServerNames(ClusterSpec spec, ClusterMember master, IEnumerable<string> sans) =>
        [
            .. new[]
            {
                master.NodeName,
                "kubernetes",
                "kubernetes.default",
                "kubernetes.default.svc",
                $"kubernetes.default.svc.{spec.DnsDomain}",
                "localhost",
                Ipv4Networks.Parse(spec.ServiceSubnet).AddressAt(1),
                master.Address,
            }
                .Concat(Sans(spec))
                .Concat(sans)
                .Distinct(StringComparer.Ordinal),
        ];

    private static string Endpoint(ClusterSpec spec) => $"https://{spec.ControlPlaneEndpoint}";

    private static string Admins(ClusterSpec spec) => spec.Version.Release.HasSuperAdmin ? AdminGroup.OfKubeadm : Masters;
}

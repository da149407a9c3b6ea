using System.Net;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Networking;

namespace ClusterPanel.Core.Pki;

/// <summary>
/// The names by which clients verify a master's API server and etcd. New certificates have more, but which ones depends on who made them,
/// and when.
/// </summary>
internal static class RequiredNames
{
    /// <summary>The required names of the certificate in a file of a node. Empty for one that serves no such clients.</summary>
    public static IEnumerable<string> Of(ClusterSpec spec, ClusterMember node, string file) =>
        (node.Role == NodeRole.ControlPlane ? RenewableCertificate.NameOf(file, inMemory: false) : null) switch
        {
            "apiserver" => EndpointNames(spec).Concat(ServiceNames(spec)).Append(node.Address).Distinct(StringComparer.Ordinal),
            "etcd-server" => ["127.0.0.1", node.Address],
            "etcd-peer" => [node.Address],
            _ => [],
        };

    /// <summary>The wanted names for which a certificate with the present ones is not valid.</summary>
    public static IReadOnlyList<string> Missing(IEnumerable<string> wanted, IReadOnlyList<string> present) =>
        [.. wanted.Where(name => !present.Any(certified => Covers(certified, name)))];

    // An IPv6 address has several spellings, and no wildcard covers an address.
    private static bool Covers(string certified, string name) =>
        name.AsSpan().ContainsAny('.', ':') && IPAddress.TryParse(name, out var address)
            ? certified == address.ToString()
            : DnsName.Covers(certified.ToLowerInvariant(), name.ToLowerInvariant());

    // The endpoint of an adopted cluster comes from one master's kubeconfig, and may lead only to that master.
    private static IEnumerable<string> EndpointNames(ClusterSpec spec) =>
        spec.Adopted is { } adopted
            ? spec
                .ExtraSans.Prepend(adopted.Endpoint.Split(':')[0])
                .Where(n => n is not ("localhost" or "127.0.0.1") && !spec.ControlPlane.Any(m => n == m.Address || n == m.NodeName))
            : [spec.ApiServerName, spec.VirtualIp, .. spec.OutsideNames()];

    private static IEnumerable<string> ServiceNames(ClusterSpec spec)
    {
        string[] names =
        [
            Ipv4Networks.Parse(spec.ServiceSubnet).AddressAt(1),
            "kubernetes",
            "kubernetes.default",
            "kubernetes.default.svc",
        ];

        // Of another tool's cluster, the panel knows kubelet's domain, which need not be kubeadm's.
        return spec.OtherMaker is null ? names.Append($"kubernetes.default.svc.{spec.DnsDomain}") : names;
    }
}

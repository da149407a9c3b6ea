using System.Globalization;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Networking;
using ClusterPanel.Core.Pki;

namespace ClusterPanel.Core.Changes;

/// <summary>The nodes of a cluster that another tool has made, and the record that the panel would keep of it.</summary>
/// <param name="Nodes">The nodes that were read, masters first. There is at least one master.</param>
/// <param name="Strangers">Hosts at addresses of its Nodes that are no longer nodes of it.</param>
internal sealed record FoundCluster(IReadOnlyList<FoundNode> Nodes, IReadOnlyList<Host> Strangers)
{
    public FoundNode First => Nodes[0];

    public IEnumerable<FoundNode> Masters => Nodes.Where(n => n.IsMaster);

    public bool ApiResponds => Masters.Any(m => m.ApiResponds);

    /// <summary>The addresses of all Nodes. Without the API, they come from files, and can include some that have left.</summary>
    public IReadOnlyList<string> Peers =>
        [
            .. Masters
                .Where(m => !ApiResponds || m.ApiResponds)
                .SelectMany(m => m.Peers)
                .Where(Ipv4Networks.IsIPv4)
                .Distinct()
                .Order(StringComparer.Ordinal),
        ];

    /// <summary>The addresses of the Nodes whose hosts were not read.</summary>
    public IReadOnlyList<string> Missing =>
        [.. Peers.Except(Nodes.Select(n => n.Host).Concat(Strangers).SelectMany(FoundNode.AddressesOf))];

    public IReadOnlyList<ClusterMember> Members
    {
        get
        {
            var peers = Peers.ToHashSet();
            return [.. Nodes.Select(n => n.AsMember(peers))];
        }
    }

    public IReadOnlyList<NodeCertificate> Certificates =>
        [.. Nodes.SelectMany(n => n.Certificates, (node, certificate) => certificate with { HostName = node.Name })];

    public string Maker => All(n => n.Makers).FirstOrDefault("kubeadm");

    /// <summary>The version of the first master's API server, or null if its image does not tell it.</summary>
    public KubernetesVersion? Version => KubernetesVersion.TryParse(First.ApiVersion, out var version) ? version : null;

    public int? Port => ushort.TryParse(First.ApiPort, CultureInfo.InvariantCulture, out var port) && port > 0 ? port : null;

    /// <summary>The server in the administrator's kubeconfig, or null if that is no IPv4 address or DNS name.</summary>
    public Uri? Endpoint =>
        Uri.TryCreate(First.Endpoint, UriKind.Absolute, out var url) && (Ipv4Networks.IsIPv4(url.Host) || DnsName.IsServer(url.Host))
            ? url
            : null;

    /// <summary>True if clients know the cluster by a master's own address, as they do without <c>controlPlaneEndpoint</c>.</summary>
    public bool EndpointIsMaster => Masters.Any(m => m.MasterAddress == Endpoint?.Host);

    /// <summary>The master's address to which the endpoint's name leads on all nodes, or null.</summary>
    public string? NamedMaster
    {
        get
        {
            var namesWithAddresses = All(n => n.ServerAddresses).Select(line => line.Split(' '));
            var ofEndpoint = namesWithAddresses.Where(words => words[0] == Endpoint?.Host).ToList();
            if (EndpointIsMaster || ofEndpoint is not [[_, var address]])
            {
                return null;
            }

            return Masters.Any(m => m.MasterAddress == address) ? address : null;
        }
    }

    public IReadOnlyList<string> Names => [.. Nodes.Select(n => n.Name)];

    /// <summary>The distinct values of all nodes.</summary>
    public IReadOnlyList<string> All(Func<FoundNode, IEnumerable<string>> values) => [.. Nodes.SelectMany(values).Distinct()];

    /// <inheritdoc cref="All(Func{FoundNode, IEnumerable{string}})"/>
    public IReadOnlyList<string> All(Func<FoundNode, string?> value) => [.. Nodes.Select(value).OfType<string>().Distinct()];

    public IReadOnlyList<string> NamesWhere(Func<FoundNode, bool> condition) => [.. Nodes.Where(condition).Select(n => n.Name)];

    /// <summary>Needs a cluster without <see cref="AdoptionObstacles"/>, which check every value that reaches a script.</summary>
    public ClusterSpec Spec(string name) =>
        new()
        {
            Name = name,
            Adopted = new(Maker, FormattableString.Invariant($"{Endpoint!.Host}:{Endpoint.Port}")) { NamedMaster = NamedMaster },
            PackageId = Guid.Empty,
            CniManifest = "",
            Version = Version!,
            Members = Members,
            Runtime = First.Runtime!.Value,
            CgroupDriver = First.CgroupDriver,
            // The panel verifies API servers by this name, which kubeadm puts into all their certificates.
            ApiServerName = "kubernetes",
            ApiServerPort = Port!.Value,
            VirtualIp = All(n => n.VirtualIp).FirstOrDefault(Ipv4Networks.IsIPv4, ""),
            // Kubeconfigs can use the endpoint's name, except that lvscare's name resolves only on the nodes.
            ExtraSans = !EndpointIsMaster && Endpoint.Port == Port && !All(n => n.Balancers).Contains("lvscare") ? [Endpoint.Host] : [],
            PodSubnet = First.PodSubnet ?? "",
            ServiceSubnet = First.ServiceSubnet!,
            DnsDomain = First.DnsDomain!,
            WithoutKubeProxy = !Nodes.Any(n => n.HasRunKubeProxy),
            WithoutCoreDns = !Nodes.Any(n => n.HasRunCoreDns),
        };
}

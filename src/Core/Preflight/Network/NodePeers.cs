using System.Globalization;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Preflight;

/// <summary>The other nodes that a host connects to: new ones whose facts are known, and members of the cluster.</summary>
internal static class NodePeers
{
    /// <summary>The other nodes' addresses with the ports that nodes of the host's role need: <c>10.0.0.11:6443</c>.</summary>
    /// <param name="guarded">The addresses of members whose firewall refuses all but the API until it lists the host.</param>
    public static IEnumerable<string> Ports(ClusterRequest request, Host host, IEnumerable<Host> all, HashSet<string> guarded) =>
        Nodes(request, host, all)
            .SelectMany(n =>
                PortsOf(request.RoleOf(host.Id), n.Role)
                    .Where(p => p == ClusterSpec.DefaultApiServerPort || !guarded.Contains(n.Address))
                    .Select(p => string.Create(CultureInfo.InvariantCulture, $"{n.Address}:{p}"))
            )
            .Distinct();

    /// <summary>The addresses of the members that have a firewall.</summary>
    public static HashSet<string> Guarded(ClusterRequest request, IEnumerable<Host> inventory)
    {
        var hosts = inventory.Where(h => h.Facts?.Guards.Any(HostGuards.IsFirewall) == true).Select(h => h.Id);
        return [.. request.Members.IntersectBy(hosts, m => m.HostId).Select(m => m.Address)];
    }

    /// <summary>The address of another master, or empty if there is none.</summary>
    public static string Master(ClusterRequest request, Host host, IEnumerable<Host> all) =>
        Nodes(request, host, all).Where(n => n.Role == NodeRole.ControlPlane).Select(n => n.Address).FirstOrDefault() ?? "";

    // New ones only if the host connects to them. Otherwise, each of a thousand workers would be compared with all others.
    private static IEnumerable<(string Address, NodeRole Role)> Nodes(ClusterRequest request, Host host, IEnumerable<Host> all) =>
        request
            .Members.Where(m => m.HostId != request.PoweredOffHostId)
            .Select(m => (m.Address, m.Role))
            .Concat(
                all.Where(h => h.Id != host.Id && h.Facts is not null && PortsOf(request.RoleOf(host.Id), request.RoleOf(h.Id)).Length > 0)
                    .Select(h => (Address: ClusterMember.AddressOf(h, request) ?? "", Role: request.RoleOf(h.Id)))
                    .Where(n => n.Address.Length > 0)
            );

    // etcd 2379 and 2380, API server 6443, kubelet 10250.
    private static int[] PortsOf(NodeRole from, NodeRole to) =>
        (from, to) switch
        {
            (NodeRole.ControlPlane, NodeRole.ControlPlane) => [2379, 2380, 6443, 10250],
            (NodeRole.ControlPlane, _) => [10250],
            (_, NodeRole.ControlPlane) => [6443],
            _ => [],
        };
}

using System.Security.Cryptography;
using System.Text;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Networking;

namespace ClusterPanel.Core.Steps;

/// <summary>The addresses from which a node's firewall accepts the ports of etcd, kubelet and the pod network.</summary>
internal static class FirewallMembers
{
    private const int MaxAddressesOfHost = 16;

    /// <summary>Identifies a list by the nodes' own addresses, because the other addresses of their hosts can change at any time.</summary>
    public static string Checksum(IEnumerable<ClusterMember> members)
    {
        var addresses = string.Join(' ', members.Select(m => m.Address).Distinct().Order(StringComparer.Ordinal));
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.ASCII.GetBytes(addresses)))[..16];
    }

    /// <summary>Runs a check and, if necessary, a change, which both get the list.</summary>
    /// <exception cref="CommandFailedException">The condition does not hold after the change.</exception>
    public static async Task EnsureAsync(StepContext context, CheckCommand check, ChangeCommand change)
    {
        // A host that a user has skipped does not join, but a skipped member stays one.
        var joined = context.Members.Select(m => m.HostId).ToHashSet();
        var members = context.Spec.Members.Where(m => joined.Contains(m.HostId) || !context.IsJoining(m));
        var list = Text(context.Spec, [.. members.Union(context.Masters)], await context.ListHostsAsync());
        await context.EnsureAsync(check, change, input: Encoding.ASCII.GetBytes(list));
    }

    /// <summary>
    /// The checksum, and then an address in each line. A host with several interfaces can send from any of them, as with a separate
    /// network for pods.
    /// </summary>
    public static string Text(ClusterSpec spec, IReadOnlyList<ClusterMember> members, IReadOnlyList<Host> inventory)
    {
        var pods = Ipv4Networks.Parse(spec.PodSubnet);
        var services = Ipv4Networks.Parse(spec.ServiceSubnet);
        var others = inventory
            .IntersectBy(members.Select(m => m.HostId), h => h.Id)
            .SelectMany(h =>
                h.Facts is null ? [] : ClusterMember.AddressesOf(h.Facts).Select(a => a.Address).Where(IsOwn).Take(MaxAddressesOfHost)
            );
        var addresses = members.Select(m => m.Address).Union(others).Order(StringComparer.Ordinal);
        return string.Concat(addresses.Prepend(Checksum(members)).Select(line => line + "\n"));

        bool IsOwn(string address) => !pods.Contains(address) && !services.Contains(address) && address != spec.VirtualIp;
    }
}

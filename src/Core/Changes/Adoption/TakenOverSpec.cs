using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Networking;
using ClusterPanel.Core.Pki;
using ClusterPanel.Core.Preflight;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Changes;

/// <summary>Chooses the endpoint and the virtual IP with which an adopted cluster becomes an ordinary one.</summary>
internal static class TakenOverSpec
{
    /// <exception cref="InvalidInputException">Field "virtualIp" is invalid.</exception>
    public static ClusterSpec Of(ClusterSpec adopted, FoundCluster found, string? virtualIp)
    {
        var (maker, endpoint) = adopted.Adopted!;
        var host = endpoint.Split(':')[0];
        var hasLvscare = adopted.VirtualIp.Length > 0;
        if (hasLvscare && (virtualIp ?? adopted.VirtualIp) != adopted.VirtualIp)
        {
            throw new InvalidInputException("virtualIp", TakeOverMessages.VirtualIpOfLvscare(adopted.VirtualIp));
        }

        // The nodes' hosts files can serve a name that they already use, but neither another port nor an address.
        var keepsName = !Ipv4Networks.IsIPv4(host) && host.Contains('.') && endpoint == $"{host}:{adopted.ApiServerPort}";
        var isMaster = adopted.ControlPlane.Any(m => m.Address == host || m.NodeName == host);
        // A take-over that has stopped has already changed the name, or where it leads.
        var namedNow = found.Endpoint?.Host == host ? found.NamedMaster : null;
        var named = hasLvscare ? null : adopted.Adopted.NamedMaster ?? namedNow;
        var hasOwnBalancer = !hasLvscare && !isMaster && named is null;
        var spec = adopted with
        {
            Adopted = null,
            ApiServerName = keepsName ? host : new ClusterSettings().ApiServerName,
            CniManifest = ClusterSpec.OwnNetwork,
        };
        return spec with
        {
            VirtualIp = hasLvscare ? adopted.VirtualIp : ChooseVirtualIp(spec, found, virtualIp),
            TakenOver = new(maker, endpoint, hasOwnBalancer ? found.All(n => n.Balancers) : null) { NamedMaster = named },
        };
    }

    /// <summary>The names in the API servers' certificates that those of the panel would lack.</summary>
    public static IReadOnlyList<string> OtherServerNames(ClusterSpec spec, FoundCluster found) =>
        [
            .. (
                from master in spec.ControlPlane
                let own = MasterCertificates.Leaves(spec, master, [])[0].Profile.Names
                from certificate in found.Certificates
                where certificate.HostId == master.HostId && certificate.File == "/etc/kubernetes/pki/apiserver.crt"
                from name in certificate.Names.Except(own)
                where MasterCertificates.IsSan(name)
                select name
            ).Distinct(),
        ];

    private static string ChooseVirtualIp(ClusterSpec spec, FoundCluster found, string? wanted)
    {
        var chosen = wanted ?? VirtualIps.FirstFree(VirtualIps.SecondInTakeOver, a => !Errors(a).Any()) ?? VirtualIps.Usual;
        InvalidInputException.ThrowIfAny([.. Errors(chosen)]);
        return chosen;

        IEnumerable<FieldError> Errors(string address) =>
            ClusterRequestRules.CheckNetwork(spec with { VirtualIp = address }) is [_, ..] errors ? errors : InHostNetworks(address);

        IEnumerable<FieldError> InHostNetworks(string address) =>
            from node in found.Nodes
            from text in node.Host.Facts!.Addresses.Select(a => a.Split(' ')[^1])
            where Ipv4Networks.TryParse(text, out _) && Ipv4Networks.Parse(text).Contains(address)
            select new FieldError("virtualIp", ChangesMessages.VirtualIpInHostNetwork(node.Host, Ipv4Networks.Parse(text)));
    }
}

using System.Net;
using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Networking;

namespace ClusterPanel.Core.Preflight;

/// <summary>
/// Checks that the host uses no other network in the cluster's ranges. Packets there would go to pods or Services instead.
/// </summary>
internal sealed record RangesCheck() : PreflightCheck("address-ranges")
{
    public override Finding Judge(PreflightSubject subject)
    {
        var request = subject.Request;
        (Message Name, IPNetwork Range)[] ranges =
        [
            (PreflightMessages.PodCidr, Ipv4Networks.Parse(request.Settings.PodSubnet)),
            (PreflightMessages.ServiceCidr, Ipv4Networks.Parse(request.Settings.ServiceSubnet)),
            (PreflightMessages.VirtualIp, Ipv4Networks.Parse($"{request.Settings.VirtualIp}/32")),
        ];
        var servers = subject
            .Network.Nameservers.Where(Ipv4Networks.IsIPv4)
            .Select(s => (What: PreflightMessages.Nameserver(s), Address: s));
        var routes = subject
            .Network.Routes.Where(r => !InterfacesCheck.IsOfCluster(r.Interface))
            .Select(r => (What: PreflightMessages.Route(r.Destination), Address: r.Destination.Split('/')[0]));
        // Some VPNs give the host a single address, for which it has no route.
        var addresses = ClusterMember
            .AddressesOf(subject.Facts)
            .Where(a => !InterfacesCheck.IsOfCluster(a.Interface))
            .Select(a => (What: PreflightMessages.Address(a.Address), a.Address))
            .ToList();
        var found = servers
            .Concat(routes)
            .Concat(addresses)
            .SelectMany(u => ranges.Where(r => r.Range.Contains(u.Address)).Select(r => (u.What, r.Name)))
            .ToList();
        if (found.Count == 0)
        {
            return Found(PreflightMessages.Free);
        }

        // The plan refuses the host's own addresses among those of pods and Services.
        var isRefused = addresses.Any(a => ranges.Take(2).Any(r => r.Range.Contains(a.Address)));
        return Found(found[0].What).FailsOrWarns(isRefused, PreflightMessages.RangesInUse(found));
    }
}

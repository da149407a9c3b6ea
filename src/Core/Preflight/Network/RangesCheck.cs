using System.Net;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Networking;

namespace ClusterPanel.Core.Preflight;

/// <summary>
/// Checks that the host uses no other network in the cluster's ranges. Packets there would go to pods or Services instead.
/// </summary>
internal sealed class RangesCheck : IPreflightCheck
{
    public string Why => ReasonMessages.Ranges;

    public string Title => "Address ranges";

    public CheckResult Judge(PreflightSubject subject)
    {
        var request = subject.Request;
        (string Name, IPNetwork Range)[] ranges =
        [
            ("Pod CIDR", Ipv4Networks.Parse(request.PodSubnet)),
            ("Service CIDR", Ipv4Networks.Parse(request.ServiceSubnet)),
            ("virtual IP", Ipv4Networks.Parse($"{request.VirtualIp}/32")),
        ];
        var servers = subject.Network.Nameservers.Where(Ipv4Networks.IsIPv4).Select(s => (What: $"nameserver {s}", Address: s));
        var routes = subject
            .Network.Routes.Where(r => !InterfacesCheck.IsOfCluster(r.Interface))
            .Select(r => (What: $"route {r.Destination}", Address: r.Destination.Split('/')[0]));
        // Some VPNs give the host a single address, for which it has no route.
        var addresses = ClusterMember
            .AddressesOf(subject.Facts)
            .Where(a => !InterfacesCheck.IsOfCluster(a.Interface))
            .Select(a => (What: $"address {a.Address}", a.Address))
            .ToList();
        var found = servers
            .Concat(routes)
            .Concat(addresses)
            .SelectMany(u => ranges.Where(r => r.Range.Contains(u.Address)).Select(r => (u.What, r.Name)))
            .ToList();
        if (found.Count == 0)
        {
            return new(Verdict.Ok, "free");
        }

        // The plan refuses the host's own addresses among those of pods and Services.
        var isRefused = addresses.Any(a => ranges.Take(2).Any(r => r.Range.Contains(a.Address)));
        return new(isRefused ? Verdict.Failed : Verdict.Warning, found[0].What, PreflightMessages.RangesInUse(found));
    }
}

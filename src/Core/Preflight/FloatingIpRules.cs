using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Networking;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Preflight;

/// <summary>Checks of a <see cref="SharedIp"/> that need no host. <see cref="FloatingIpUse"/> has the others.</summary>
internal static class FloatingIpRules
{
    public static IEnumerable<FieldError> Check(ClusterSettings settings) => SharedIp.All.SelectMany(ip => Check(ip, settings));

    public static IEnumerable<FieldError> Check(SharedIp ip, ClusterSettings settings) =>
        WhyInvalid(ip, settings) is { } why ? [new FieldError(ip.Field, why)] : [];

    /// <summary>The checks that need the cluster's members and add-ons.</summary>
    public static IEnumerable<FieldError> CheckCluster(SharedIp ip, ClusterSpec spec) =>
        WhyUnfit(ip, spec) is { } why ? [new FieldError(ip.Field, why)] : [];

    /// <summary>A warning if the panel has not told the pod network which address a node has, or null.</summary>
    public static Message? Warning(ClusterSpec spec) =>
        (spec.FloatingIp ?? spec.GatewayIp) is not null && (spec.HasOwnNetwork || spec.OtherMaker is not null)
            ? FloatingIpMessages.OwnPodNetwork
            : null;

    private static Message? WhyInvalid(SharedIp ip, ClusterSettings settings)
    {
        if (ip.AddressIn(settings) is not { } address)
        {
            return null;
        }

        if (!Ipv4Networks.IsIPv4(address) || Ipv4Networks.IsReserved(address))
        {
            return FloatingIpMessages.Invalid(ip.Text);
        }

        string[] ranges = [settings.PodSubnet, settings.ServiceSubnet, $"{settings.VirtualIp}/32"];
        var taken = ranges.FirstOrDefault(r => Ipv4Networks.TryParse(r, out var range) && range.Contains(address));
        if (taken is not null)
        {
            return FloatingIpMessages.InClusterRange(address, taken);
        }

        return settings.FloatingIp == settings.GatewayIp ? FloatingIpMessages.SameAddress : null;
    }

    private static Message? WhyUnfit(SharedIp ip, ClusterSpec spec)
    {
        if (ip.AddressIn(spec) is not { } address)
        {
            return null;
        }

        // A node that is off would not respond to its address.
        var node = spec.Members.Concat(spec.NotCleaned).FirstOrDefault(m => m.Address == address);
        if (node is not null)
        {
            return FloatingIpMessages.InUse(address, node.HostName);
        }

        if (Ipv4Range.ParseAll(spec.LoadBalancerIps).FirstOrDefault(r => r.Contains(address)) is { } range)
        {
            return MetalLbMessages.AddressInRange(address, range.ToString());
        }

        if (ip == SharedIp.Api)
        {
            return null;
        }

        if (!Traefik.IsIn(spec))
        {
            return FloatingIpMessages.NoGateway;
        }

        return ip.NodesIn(spec) is [] ? FloatingIpMessages.NoNodeForGateway : null;
    }
}

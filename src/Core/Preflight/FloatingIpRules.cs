using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Networking;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Preflight;

/// <summary>Checks of the floating IP that need no host. <see cref="FloatingIpUse"/> has the others.</summary>
internal static class FloatingIpRules
{
    public const string Field = "floatingIp";

    public static IEnumerable<FieldError> Check(ClusterSettings settings) =>
        WhyInvalid(settings) is { } why ? [new FieldError(Field, why)] : [];

    /// <summary>A node that is off would not respond to its address.</summary>
    public static IEnumerable<FieldError> CheckMembers(ClusterSpec spec) =>
        from node in spec.Members.Concat(spec.NotCleaned)
        where node.Address == spec.FloatingIp
        select new FieldError(Field, FloatingIpMessages.InUse(node.Address, node.HostName));

    /// <summary>A warning if the panel has not told the pod network which address a node has, or null.</summary>
    public static Message? Warning(ClusterSpec spec) =>
        spec.FloatingIp is not null && (spec.HasOwnNetwork || spec.OtherMaker is not null) ? FloatingIpMessages.OwnPodNetwork : null;

    private static Message? WhyInvalid(ClusterSettings settings)
    {
        if (settings.FloatingIp is not { } address)
        {
            return null;
        }

        if (!Ipv4Networks.IsIPv4(address) || Ipv4Networks.IsReserved(address))
        {
            return FloatingIpMessages.Invalid;
        }

        string[] ranges = [settings.PodSubnet, settings.ServiceSubnet, $"{settings.VirtualIp}/32"];
        return ranges.FirstOrDefault(r => Ipv4Networks.TryParse(r, out var range) && range.Contains(address)) is { } taken
            ? FloatingIpMessages.InClusterRange(address, taken)
            : null;
    }
}

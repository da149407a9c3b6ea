using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.Steps;

/// <summary>The parts that the panel tests.</summary>
internal static class AllParts
{
    /// <summary>Each part can need those before it. Add new parts here.</summary>
    public static IReadOnlyList<NodePart> InOrder { get; } =
    [
        new DataDiskPart(),
        new NodeAddressPart(),
        new HostnamePart(),
        new SwapPart(),
        new ContainerdSettingsPart(),
        new KubeletStatePart(),
        new KernelPart(),
        new FirewallPart(),
        new ForwardingPart(),
        new DiskPart(),
        new RuntimePart(),
        new KubeletPart(),
        new ImagesPart(),
        new MasterFilesPart(),
        new EtcdPart(),
        new ControlPlanePart(),
        new BalancerPart(),
        new KubeProxyPart(),
        new PodResolverPart(),
        new PodNetworkPart(),
        new DnsPart(),
        new GatewayPortsPart(),
        new AddOnsPart(),
        new AddressPoolPart(),
        .. SharedIp.All.Select(ip => new KeepalivedPart(ip)),
        .. SharedIp.All.Select(ip => new AddressPart(ip)),
    ];

    public static IEnumerable<NodePart> On(ClusterSpec spec, ClusterMember node) => InOrder.Where(part => Has(spec, node, part));

    /// <summary>Failures in the order in which one can cause the next, up to the first that explains the others.</summary>
    public static List<FailedPart> Causes(IEnumerable<FailedPart> failures)
    {
        var ordered = failures.OrderBy(f => InOrder.TakeWhile(part => part != f.Part).Count()).ToList();
        var cause = ordered.FindIndex(f => f.Fault.ExplainsLaterParts);
        return cause < 0 ? ordered : ordered[..(cause + 1)];
    }

    /// <summary>The simulator's other programs have no endpoints.</summary>
    public static bool Has(ClusterSpec spec, ClusterMember node, NodePart part) =>
        part.IsOn(spec, node) && (!spec.IsSimulator || part is SettingPart or DnsPart);
}

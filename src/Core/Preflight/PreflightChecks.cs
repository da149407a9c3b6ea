using ClusterPanel.Core.Checks;

namespace ClusterPanel.Core.Preflight;

/// <summary>All preflight checks, in the order in which pages and the API list them.</summary>
public static class PreflightChecks
{
    private const string AccessKey = "ssh-and-sudo";

    /// <summary>The panel can connect as root. Otherwise no other check runs.</summary>
    internal static readonly Check Access = new(
        AccessKey,
        PreflightMessages.CheckTitle(AccessKey),
        PreflightMessages.CheckReason(AccessKey)
    );

    internal static readonly IReadOnlyList<PreflightCheck> OfFacts =
    [
        new OperatingSystemCheck(),
        new ModulesCheck(),
        new ArchitectureCheck(),
        new CpuCheck(),
        new MemoryCheck(),
        new DiskCheck(),
        new EtcdDiskCheck(),
        new FilesCheck(),
        new HostNameCheck(),
        new MachineIdCheck(),
        new AddressCheck(),
        new NamesCheck(),
        new DnsCheck(),
        new RangesCheck(),
        new ProxyCheck(),
        new PodTrafficCheck(),
        new ConnectionsCheck(),
        new MtuCheck(),
        new DefaultRouteCheck(),
        new ClockCheck(),
        new PortsCheck(),
        new LeftoversCheck(),
        new CgroupCheck(),
        new InterfacesCheck(),
        new RuntimeCheck(),
        new SwapCheck(),
        new FirewallCheck(),
        new SecurityModuleCheck(),
        new ToolsCheck(),
        new ForwardingCheck(),
        new LoadBalancerCheck(),
        new KubeProxyCheck(),
    ];

    /// <summary>The checks for which each host has a finding.</summary>
    public static IReadOnlyList<Check> All { get; } = [Access, .. OfFacts];
}

using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Another node gets answers at a floating IP, on the ports that its users need. A firewall lets a holder's own requests pass. The remedy
/// hands the address to another node.
/// </summary>
internal sealed class AddressPart(SharedIp ip) : NodePart
{
    public override string Key => ip.Name;

    public override Message Name => NodePartMessages.Address(ip.Text);

    public override TimeSpan Recovery => TimeSpan.FromSeconds(10);

    public override bool IsOn(ClusterSpec spec, ClusterMember node) => ip.IsSharedBy(spec, node) && spec.Members.Count > 1;

    // Each sharing node tests the one before it.
    public override IEnumerable<ClusterMember> Testers(ClusterSpec spec, ClusterMember node)
    {
        var sharing = ip.NodesIn(spec);
        return sharing.SkipWhile(m => m.HostId != node.HostId).Union(sharing).Union(spec.Members).Where(m => m.HostId != node.HostId);
    }

    public override string Test(ClusterSpec spec, ClusterMember node) =>
        ip == SharedIp.Api
            ? ShellScript.Text("test-floating-ip", ("ADDRESS", ip.AddressIn(spec)!), ("PORT", spec.ApiServerPort))
            : ShellScript.Text("test-gateway-ip", ("ADDRESS", ip.AddressIn(spec)!), ("OWN", node.Address), ("PING", Traefik.PingPort));

    public override PartFault? Explain(string word, string details) =>
        (word, details.Split(' ')) switch
        {
            ("address", [var address, .. var ports]) => new(NodePartMessages.AddressClosed(ip.Text, address, ports))
            {
                OfHolder = ip,
                ExplainsLaterParts = true,
            },
            ("node", var ports) => new(NodePartMessages.GatewayClosed(ports)) { NeedsOwner = true },
            _ => null,
        };

    public override IReadOnlyList<PlannedCommand> PlanRemedy(ClusterSpec spec, ClusterMember node) =>
        [Remedy.Plan(FloatingIpMessages.HandOver, $"systemctl restart {ip.Unit}")];
}

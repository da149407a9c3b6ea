using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// No other program and no NAT rule takes the gateway's ports on a node. The remedy deletes the rules of pods that are gone.
/// </summary>
internal sealed class GatewayPortsPart : NodePart
{
    public override string Key => "gateway-ports";

    public override Message Name => NodePartMessages.GatewayPorts;

    public override TimeSpan Recovery => TimeSpan.Zero;

    public override bool IsOn(ClusterSpec spec, ClusterMember node) => Traefik.RunsOn(spec, node.Role);

    public override string Test(ClusterSpec spec, ClusterMember node) =>
        ShellScript.Text("test-gateway-ports", ("PROGRAM", Traefik.Program));

    public override PartFault? Explain(string word, string details) =>
        (word, details.Split(' ', 3)) switch
        {
            ("taken", [var port, var program, var words]) => OfOwner(
                NodePartMessages.GatewayPortTaken(program, port) + " " + CauseMessages.Exits(Traefik.Program, words)
            ),
            ("live", [var chain, var pod, var ports]) => OfOwner(NodePartMessages.HostPortTakesGateway(chain, ports.Split(','), pod)),
            ("stale", [var chain, var pod, var ports]) => new(NodePartMessages.HostPortStale(chain, ports.Split(','), pod))
            {
                ExplainsLaterParts = true,
            },
            _ => null,
        };

    public override IReadOnlyList<PlannedCommand> PlanRemedy(ClusterSpec spec, ClusterMember node) =>
        [Remedy.Plan(NodePartMessages.DropStaleHostPorts, ShellScript.Text("drop-stale-host-ports"))];

    private static PartFault OfOwner(Message text) =>
        new(text)
        {
            NeedsOwner = true,
            ExplainsLaterParts = true,
            EndsRepair = true,
        };
}

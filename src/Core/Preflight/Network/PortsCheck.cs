using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.PodNetworks;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Preflight;

/// <summary>Checks that the ports of Kubernetes, Calico and the gateway are free.</summary>
internal sealed record PortsCheck() : PreflightCheck("ports")
{
    private static readonly int[] ControlPlanePorts = [2379, 2380, 6443, 10250, 10257, 10259];
    private static readonly int[] WorkerPorts = [10250];
    private static readonly int[] CalicoPorts = [Calico.BgpPort, Calico.HealthPort];

    /// <summary>The ports that a node of this role can need, and on which something listens.</summary>
    public static IReadOnlyList<int> Taken(HostFacts facts, NodeRole role, bool hasGateway) =>
        [
            .. facts.ListeningPorts.Intersect([
                .. CalicoPorts,
                .. role == NodeRole.ControlPlane ? ControlPlanePorts : WorkerPorts,
                .. hasGateway ? Traefik.Ports : [],
            ]),
        ];

    public override Finding Judge(PreflightSubject subject)
    {
        var taken = Taken(subject.Facts, subject.Role, Traefik.RunsOn(subject.Request, subject.Package, subject.Role))
            .Where(port => !CalicoPorts.Contains(port) || subject.PodNetwork()?.Listens.Contains(port) == true)
            .ToList();
        if (taken.Count == 0)
        {
            return Found(PreflightMessages.Free);
        }

        var named = subject.Listeners.IntersectBy(taken, l => l.Port).ToList();
        var unnamed = taken.Except(named.Select(l => l.Port)).ToList();
        var measured = named.Select(PreflightMessages.Listener);
        // Without the ID of the process, so that hosts with the same program share an issue.
        var advice = named
            .GroupBy(l => (l.Program, l.Unit), l => l.Port)
            .Select(g => PreflightMessages.PortTakenBy(g.Key.Program, g.Key.Unit, g));
        if (unnamed.Count > 0)
        {
            measured = measured.Append(string.Join(", ", unnamed));
            advice = advice.Append(PreflightMessages.PortsTaken(unnamed));
        }

        return Found(Message.Join(", ", measured)).Fails(Message.Join(" ", advice));
    }
}

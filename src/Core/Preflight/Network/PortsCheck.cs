using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Preflight;

/// <summary>Checks that the ports of Kubernetes are free.</summary>
internal sealed record PortsCheck() : PreflightCheck("ports")
{
    private static readonly int[] ControlPlanePorts = [2379, 2380, 6443, 10250, 10257, 10259];
    private static readonly int[] WorkerPorts = [10250];

    public override Finding Judge(PreflightSubject subject)
    {
        var taken = subject
            .Facts.ListeningPorts.Intersect(subject.Role == NodeRole.ControlPlane ? ControlPlanePorts : WorkerPorts)
            .ToList();
        return taken.Count == 0
            ? Found(PreflightMessages.Free)
            : Found(string.Join(", ", taken)).Fails(PreflightMessages.PortsTaken(taken));
    }
}

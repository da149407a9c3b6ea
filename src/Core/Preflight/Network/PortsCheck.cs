using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Preflight;

/// <summary>Checks that the ports of Kubernetes are free.</summary>
internal sealed class PortsCheck : IPreflightCheck
{
    public Message Why => ReasonMessages.Ports;

    public Message Title => PreflightMessages.PortsCheckTitle;

    private static readonly int[] ControlPlanePorts = [2379, 2380, 6443, 10250, 10257, 10259];
    private static readonly int[] WorkerPorts = [10250];

    public CheckResult Judge(PreflightSubject subject)
    {
        var taken = subject
            .Facts.ListeningPorts.Intersect(subject.Role == NodeRole.ControlPlane ? ControlPlanePorts : WorkerPorts)
            .ToList();
        return taken.Count == 0
            ? new(Verdict.Ok, "free")
            : new(Verdict.Failed, string.Join(", ", taken), PreflightMessages.PortsTaken(taken));
    }
}

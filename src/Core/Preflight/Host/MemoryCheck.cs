using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Preflight;

/// <summary>Checks the memory. kubeadm requires 1700 MB on masters (preflight check Mem).</summary>
internal sealed class MemoryCheck : IPreflightCheck
{
    public Message Why => ReasonMessages.Memory;

    public Message Title => PreflightMessages.MemoryCheckTitle;

    private const long ControlPlaneMiB = 1700;
    private const long WorkerMiB = 700;

    public Message Limit(PreflightSubject subject) => PreflightMessages.Memory(Needed(subject.Role));

    public CheckResult Judge(PreflightSubject subject)
    {
        var needed = Needed(subject.Role);
        var measured = PreflightMessages.Memory(subject.Facts.MemoryMiB);
        return subject.Facts.MemoryMiB < needed
            ? new(Verdict.Failed, measured, PreflightMessages.MemoryTooSmall(subject.Role, needed))
            : new(Verdict.Ok, measured);
    }

    private static long Needed(NodeRole role) => role == NodeRole.ControlPlane ? ControlPlaneMiB : WorkerMiB;
}

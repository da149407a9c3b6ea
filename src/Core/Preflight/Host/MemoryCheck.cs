using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Preflight;

/// <summary>Checks the memory. kubeadm requires 1700 MB on masters (preflight check Mem).</summary>
internal sealed record MemoryCheck() : PreflightCheck("memory")
{
    private const long ControlPlaneMiB = 1700;
    private const long WorkerMiB = 700;

    public override Finding Judge(PreflightSubject subject)
    {
        var needed = subject.Role == NodeRole.ControlPlane ? ControlPlaneMiB : WorkerMiB;
        var found = Found(PreflightMessages.Memory(subject.Facts.MemoryMiB), PreflightMessages.Memory(needed));
        return subject.Facts.MemoryMiB < needed ? found.Fails(PreflightMessages.MemoryTooSmall(subject.Role, needed)) : found;
    }
}

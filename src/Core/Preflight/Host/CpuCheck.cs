using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Preflight;

/// <summary>Checks the number of processors. kubeadm requires two on masters (preflight check NumCPU).</summary>
internal sealed record CpuCheck() : PreflightCheck("cpu")
{
    private const int ControlPlaneCpus = 2;

    public override Finding Judge(PreflightSubject subject)
    {
        var (cpus, isMaster) = (subject.Facts.Cpus, subject.Role == NodeRole.ControlPlane);
        var found = Found(PreflightMessages.Cpus(cpus), isMaster ? PreflightMessages.Cpus(ControlPlaneCpus) : null);
        return isMaster && cpus < ControlPlaneCpus ? found.Fails(PreflightMessages.CpusTooFew(ControlPlaneCpus)) : found;
    }
}

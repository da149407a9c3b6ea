using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Preflight;

/// <summary>Checks the processors. kubeadm requires two on masters (preflight check NumCPU), and Calico x86-64-v2.</summary>
internal sealed record CpuCheck() : PreflightCheck("cpu")
{
    private const int ControlPlaneCpus = 2;

    public override Finding Judge(PreflightSubject subject)
    {
        var (cpus, isMaster) = (subject.Facts.Cpus, subject.Role == NodeRole.ControlPlane);
        var found = Found(PreflightMessages.Cpus(cpus), isMaster ? PreflightMessages.Cpus(ControlPlaneCpus) : null);
        if (isMaster && cpus < ControlPlaneCpus)
        {
            return found.Fails(PreflightMessages.CpusTooFew(ControlPlaneCpus));
        }

        if (subject.Facts.MissingCpuFlags.Count == 0 || subject.PodNetwork() is not { NeedsRecentHost: true })
        {
            return found;
        }

        // An upgrade keeps the pod network, so an existing cluster can run an older Calico than its package has.
        var advice = PreflightMessages.CalicoNeedsCpu(subject.Facts.MissingCpuFlags);
        return subject.Request.Existing is null ? found.Fails(advice) : found.Warns(advice);
    }
}

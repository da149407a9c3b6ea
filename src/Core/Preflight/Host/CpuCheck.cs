using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Preflight;

/// <summary>Checks the number of processors. kubeadm requires two on masters (preflight check NumCPU).</summary>
internal sealed class CpuCheck : IPreflightCheck
{
    public Message Why => ReasonMessages.Cpu;

    public Message Title => PreflightMessages.CpuCheckTitle;

    private const int ControlPlaneCpus = 2;

    public Message? Limit(PreflightSubject subject) =>
        subject.Role == NodeRole.ControlPlane ? PreflightMessages.Cpus(ControlPlaneCpus) : null;

    public CheckResult Judge(PreflightSubject subject)
    {
        var cpus = subject.Facts.Cpus;
        var measured = PreflightMessages.Cpus(cpus);
        return subject.Role == NodeRole.ControlPlane && cpus < ControlPlaneCpus
            ? new(Verdict.Failed, measured, PreflightMessages.CpusTooFew(ControlPlaneCpus))
            : new(Verdict.Ok, measured);
    }
}

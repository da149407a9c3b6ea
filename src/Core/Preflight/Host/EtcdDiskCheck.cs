using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Preflight;

/// <summary>Checks that a master's disk is fast enough for etcd.</summary>
internal sealed class EtcdDiskCheck : IPreflightCheck
{
    public Message Why => ReasonMessages.EtcdDisk;

    public Message Title => PreflightMessages.EtcdDiskCheckTitle;

    // The limit of etcd's documentation for the 99th percentile: https://etcd.io/docs/v3.5/faq/
    private const double MostMilliseconds = 10;

    public Message? Limit(PreflightSubject subject) =>
        subject.Role == NodeRole.ControlPlane ? PreflightMessages.Milliseconds(MostMilliseconds) : null;

    public CheckResult Judge(PreflightSubject subject)
    {
        if (subject.Role != NodeRole.ControlPlane)
        {
            return new(Verdict.Ok, PreflightMessages.NotNeeded) { IsChecked = false };
        }

        if (subject.EtcdDiskSync is not { } sync)
        {
            return new(Verdict.Ok, PreflightMessages.NotMeasured) { IsChecked = false };
        }

        var measured = PreflightMessages.Milliseconds(sync.TotalMilliseconds);
        return sync.TotalMilliseconds <= MostMilliseconds
            ? new(Verdict.Ok, measured)
            : new(Verdict.Warning, measured, PreflightMessages.EtcdDiskSlow);
    }
}

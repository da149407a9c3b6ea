using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Preflight;

/// <summary>Checks that a master's disk is fast enough for etcd.</summary>
internal sealed record EtcdDiskCheck() : PreflightCheck("etcd-disk")
{
    // The limit of etcd's documentation for the 99th percentile: https://etcd.io/docs/v3.5/faq/
    private const double MaxMilliseconds = 10;

    public override Finding Judge(PreflightSubject subject)
    {
        if (subject.Role != NodeRole.ControlPlane)
        {
            return Skipped(PreflightMessages.NotNeeded);
        }

        var limit = PreflightMessages.Milliseconds(MaxMilliseconds);
        if (subject.EtcdDiskSync is not { } sync)
        {
            return Skipped(PreflightMessages.NotMeasured) with { Limit = limit };
        }

        var found = Found(PreflightMessages.Milliseconds(sync.TotalMilliseconds), limit);
        return sync.TotalMilliseconds <= MaxMilliseconds ? found : found.Warns(PreflightMessages.EtcdDiskSlow);
    }
}

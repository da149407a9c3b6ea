using ClusterPanel.Core.Checks;

namespace ClusterPanel.Core.Preflight;

/// <summary>Checks that the host is not a clone of another one, and was not added twice.</summary>
internal sealed record MachineIdCheck() : PreflightCheck("machine-id")
{
    public override Finding Judge(PreflightSubject subject)
    {
        var id = subject.Facts.MachineId;
        var twin = id.Length == 0 ? null : subject.Others.FirstOrDefault(o => o.Facts?.MachineId == id);
        return twin is null
            ? Found(PreflightMessages.Unique)
            : Found(PreflightMessages.Shared)
                .Fails(PreflightMessages.MachineIdShared(PreflightMessages.BothHosts(subject.Host.Name, twin.Name))) with
            {
                Cause = id,
            };
    }
}

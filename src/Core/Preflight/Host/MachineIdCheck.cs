using ClusterPanel.Core.Checks;

namespace ClusterPanel.Core.Preflight;

/// <summary>Checks that the host is not a clone of another one, and was not added twice.</summary>
internal sealed class MachineIdCheck : IPreflightCheck
{
    public Message Why => ReasonMessages.MachineId;

    public Message Title => PreflightMessages.MachineIdCheckTitle;

    public CheckResult Judge(PreflightSubject subject)
    {
        var id = subject.Facts.MachineId;
        var twin = id.Length == 0 ? null : subject.Others.FirstOrDefault(o => o.Facts?.MachineId == id);
        return twin is null
            ? new(Verdict.Ok, "unique")
            : new(Verdict.Failed, "shared", PreflightMessages.MachineIdShared(PreflightMessages.BothHosts(subject.Host.Name, twin.Name)))
            {
                SharedFix = id,
            };
    }
}

namespace ClusterPanel.Core.Preflight;

/// <summary>Checks that the host is not a clone of another one, and was not added twice.</summary>
internal sealed class MachineIdCheck : IPreflightCheck
{
    public string Why => ReasonMessages.MachineId;

    public string Title => "Machine ID";

    public CheckResult Judge(PreflightSubject subject)
    {
        var id = subject.Facts.MachineId;
        var twin = id.Length == 0 ? null : subject.Others.FirstOrDefault(o => o.Facts?.MachineId == id);
        return twin is null
            ? new(Verdict.Ok, "unique")
            : new(Verdict.Failed, "shared", PreflightMessages.MachineIdShared($"{subject.Host.Name} and {twin.Name}")) { SharedFix = id };
    }
}

using ClusterPanel.Core.Checks;

namespace ClusterPanel.Core.Preflight;

/// <summary>Announces that the deployment disables swap.</summary>
internal sealed class SwapCheck : IPreflightCheck
{
    public Message Why => ReasonMessages.Swap;

    public Message Title => PreflightMessages.SwapCheckTitle;

    public CheckResult Judge(PreflightSubject subject) =>
        subject.Facts.Swap.Count == 0
            ? new(Verdict.Ok, "off")
            : new(Verdict.Warning, string.Join(", ", subject.Facts.Swap), PreflightMessages.SwapActive);
}

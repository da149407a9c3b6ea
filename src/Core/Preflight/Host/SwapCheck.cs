using ClusterPanel.Core.Checks;

namespace ClusterPanel.Core.Preflight;

/// <summary>Announces that the deployment disables swap.</summary>
internal sealed record SwapCheck() : PreflightCheck("swap")
{
    public override Finding Judge(PreflightSubject subject) =>
        subject.Facts.Swap.Count == 0
            ? Found(PreflightMessages.Off)
            : Found(string.Join(", ", subject.Facts.Swap)).Warns(PreflightMessages.SwapActive);
}

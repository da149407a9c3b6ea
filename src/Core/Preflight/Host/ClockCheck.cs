using ClusterPanel.Core.Checks;

namespace ClusterPanel.Core.Preflight;

/// <summary>Checks that the clocks agree. A host whose clock is behind would reject new certificates.</summary>
internal sealed class ClockCheck : IPreflightCheck
{
    public Message Why => ReasonMessages.Clock;

    public Message Title => PreflightMessages.ClockCheckTitle;

    private const double WarnSeconds = 1;
    private const double FailSeconds = 5;

    public Message Limit(PreflightSubject subject) => $"{WarnSeconds} s";

    public CheckResult Judge(PreflightSubject subject)
    {
        var offset = subject.Facts.ClockOffsetSeconds;
        var measured = PreflightMessages.ClockOffset(offset);
        return Math.Abs(offset) switch
        {
            < WarnSeconds => new(Verdict.Ok, measured),
            < FailSeconds => new(Verdict.Warning, measured, PreflightMessages.ClockDiffers),
            _ => new(Verdict.Failed, measured, PreflightMessages.ClockDiffersTooMuch),
        };
    }
}

using ClusterPanel.Core.Checks;

namespace ClusterPanel.Core.Preflight;

/// <summary>Checks that the clocks agree. A host whose clock is behind would reject new certificates.</summary>
internal sealed record ClockCheck() : PreflightCheck("clock")
{
    private const double WarnSeconds = 1;
    private const double FailSeconds = 5;

    public override Finding Judge(PreflightSubject subject)
    {
        var offset = subject.Facts.ClockOffsetSeconds;
        var found = Found(PreflightMessages.ClockOffset(offset), PreflightMessages.Seconds(WarnSeconds));
        return Math.Abs(offset) switch
        {
            < WarnSeconds => found,
            < FailSeconds => found.Warns(PreflightMessages.ClockDiffers),
            _ => found.Fails(PreflightMessages.ClockDiffersTooMuch),
        };
    }
}

using ClusterPanel.Core.Access;

namespace ClusterPanel.Tests.Fakes;

/// <summary>Counts failed attempts. Nobody has to wait, unless the test sets a limit.</summary>
public sealed class FakeTryLimits : ITryLimits, ISignInAttempt
{
    private int _wrong;

    /// <summary>How many failed attempts in a row are allowed.</summary>
    public int Allowed { get; init; } = int.MaxValue;

    public ISignInAttempt Begin(params IReadOnlyList<string> who) =>
        _wrong++ < Allowed ? this : throw new TooManyTriesException(TimeSpan.FromSeconds(8));

    public void WasRight() => _wrong = 0;
}

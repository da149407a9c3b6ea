using System.Threading.RateLimiting;
using ClusterPanel.Core.Access;

namespace ClusterPanel.Infrastructure.Identity;

/// <summary>Counts the attempts of one account, address or browser. After a few free ones, each wrong attempt doubles the delay.</summary>
internal sealed class GrowingDelay(TimeProvider time) : RateLimiter
{
    private const int FreeAttempts = 5;
    private static readonly TimeSpan MinDelay = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan MaxDelay = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan ResetAfter = TimeSpan.FromMinutes(15);
    private readonly Lock _gate = new();
    private int _wrong;
    private long _last = time.GetTimestamp();

    /// <summary>Null while attempts count, because the limiter discards idle instances.</summary>
    public override TimeSpan? IdleDuration
    {
        get
        {
            lock (_gate)
            {
                return _wrong == 0 || time.GetElapsedTime(_last) >= ResetAfter ? TimeSpan.MaxValue : null;
            }
        }
    }

    public override RateLimiterStatistics? GetStatistics() => null;

    protected override RateLimitLease AttemptAcquireCore(int permitCount)
    {
        lock (_gate)
        {
            var since = time.GetElapsedTime(_last);
            _wrong = since >= ResetAfter ? 0 : _wrong;
            var delay =
                _wrong < FreeAttempts
                    ? TimeSpan.Zero
                    : TimeSpan.FromSeconds(Math.Min(MaxDelay.TotalSeconds, MinDelay.TotalSeconds * Math.Pow(2, _wrong - FreeAttempts)));
            if (since < delay)
            {
                return new Try(this, delay - since, 0, 0);
            }

            var before = _last;
            (_wrong, _last) = (_wrong + 1, time.GetTimestamp());
            return new Try(this, null, before, _last);
        }
    }

    // Nothing is queued: the user starts the next attempt.
    protected override ValueTask<RateLimitLease> AcquireAsyncCore(int permitCount, CancellationToken cancellationToken) =>
        new(AttemptAcquireCore(permitCount));

    internal sealed class Try(GrowingDelay owner, TimeSpan? delay, long before, long at) : RateLimitLease, ISignInAttempt
    {
        public override bool IsAcquired => delay is null;

        public override IEnumerable<string> MetadataNames => delay is null ? [] : [MetadataName.RetryAfter.Name];

        public override bool TryGetMetadata(string metadataName, out object? metadata)
        {
            metadata = metadataName == MetadataName.RetryAfter.Name ? delay : null;
            return metadata is not null;
        }

        // Earlier wrong attempts still count. Otherwise somebody who knows one password could guess others in between.
        public void WasRight()
        {
            lock (owner._gate)
            {
                owner._wrong = Math.Max(0, owner._wrong - 1);
                owner._last = owner._last == at ? before : owner._last;
            }
        }
    }
}

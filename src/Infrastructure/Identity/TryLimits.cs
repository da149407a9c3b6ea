using System.Threading.RateLimiting;
using ClusterPanel.Core.Access;

namespace ClusterPanel.Infrastructure.Identity;

/// <summary><see cref="ITryLimits"/> with .NET's rate limiter, in this process.</summary>
internal sealed class TryLimits(TimeProvider time) : ITryLimits, IDisposable
{
    private readonly PartitionedRateLimiter<string> _limits = PartitionedRateLimiter.Create<string, string>(
        key => RateLimitPartition.Get(key, _ => new GrowingDelay(time)),
        StringComparer.OrdinalIgnoreCase
    );

    public ISignInAttempt Begin(params IReadOnlyList<string> who)
    {
        var started = new List<GrowingDelay.Try>();
        foreach (var key in who)
        {
            var attempt = (GrowingDelay.Try)_limits.AttemptAcquire(key);
            if (attempt.TryGetMetadata(MetadataName.RetryAfter, out var wait))
            {
                started.ForEach(t => t.WasRight());
                throw new TooManyTriesException(wait);
            }

            started.Add(attempt);
        }

        return new Tries(started);
    }

    public void Dispose() => _limits.Dispose();

    private sealed class Tries(List<GrowingDelay.Try> all) : ISignInAttempt
    {
        public void WasRight() => all.ForEach(t => t.WasRight());
    }
}

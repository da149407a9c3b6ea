namespace ClusterPanel.Core.Engine;

/// <summary>
/// Pauses between retries: 2, 4, 8, then 15 seconds, up to a limit after the first failure. If an attempt worked for five minutes longer
/// than its longest command can take, the next failure counts as the first again, but not after <see cref="Total"/>.
/// </summary>
/// <param name="limit">The time after the first failure in which retries can start.</param>
/// <param name="longestTimeout">The longest timeout of a command in the attempt.</param>
internal sealed class BackOff(TimeProvider time, TimeSpan limit, TimeSpan longestTimeout)
{
    /// <summary>The limit if the deployment needs the host.</summary>
    public static readonly TimeSpan Long = TimeSpan.FromMinutes(10);

    /// <summary>The limit for optional stages.</summary>
    public static readonly TimeSpan Short = TimeSpan.FromSeconds(30);

    /// <summary>
    /// The time in which retries can start at all. At the lowest rate that an upload needs, it suffices for a package of 1.3 GiB.
    /// </summary>
    public static readonly TimeSpan Total = TimeSpan.FromHours(24);

    private static readonly TimeSpan MaxPause = TimeSpan.FromSeconds(15);

    // Only draining has a longer timeout, and it consists of many short commands.
    private static readonly TimeSpan MaxTimeout = TimeSpan.FromMinutes(15);

    private readonly TimeSpan _recovered = TimeSpan.FromMinutes(5) + (longestTimeout < MaxTimeout ? longestTimeout : MaxTimeout);

    private readonly DateTimeOffset _end = time.GetUtcNow() + Total;

    private int _count;
    private DateTimeOffset _attemptStart;

    /// <summary>When the first failure happened.</summary>
    public DateTimeOffset Since { get; private set; }

    /// <summary>When the last retry can start.</summary>
    public DateTimeOffset Deadline { get; private set; } = DateTimeOffset.MaxValue;

    /// <summary>The pause before the next retry, or null if there is none.</summary>
    public TimeSpan? Next()
    {
        var now = time.GetUtcNow();
        _count = now - _attemptStart > _recovered ? 1 : _count + 1;
        if (_count == 1)
        {
            (Since, Deadline) = (now, now + limit < _end ? now + limit : _end);
        }

        var wait = TimeSpan.FromSeconds(Math.Min(Math.Pow(2, _count), MaxPause.TotalSeconds));
        _attemptStart = now + wait;
        return _attemptStart > Deadline ? null : wait;
    }
}

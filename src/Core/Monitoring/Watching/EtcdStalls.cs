namespace ClusterPanel.Core.Monitoring;

/// <summary>The recent times at which a master's etcd has hung for some seconds, and then continued by itself.</summary>
/// <param name="Since">When the present stall began, or null.</param>
/// <param name="Ends">When the others ended, oldest first.</param>
public sealed record EtcdStalls(DateTimeOffset? Since, IReadOnlyList<DateTimeOffset> Ends)
{
    /// <summary>Longer than an election.</summary>
    internal static readonly TimeSpan Shortest = TimeSpan.FromSeconds(2.5);

    private const int Many = 3;

    // Anything longer is a failure.
    private static readonly TimeSpan Longest = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan Window = TimeSpan.FromMinutes(5);

    // How long etcd must be steady to end a finding.
    private static readonly TimeSpan CalmAfterFew = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan CalmAfterMany = TimeSpan.FromMinutes(2);

    /// <summary>The value for an etcd that has not stalled.</summary>
    public static EtcdStalls None { get; } = new(null, []);

    /// <summary>True while another stall is likely. Only frequent probes see each of them.</summary>
    public bool AreRecent(DateTimeOffset now) => now - Since < Longest || HasEndedWithin(CalmAfterFew, now);

    /// <summary>True if they are a finding.</summary>
    /// <param name="hasAlarm">True if the master has one. It then stays for the next stall, and does not end and begin again.</param>
    internal bool AreTrouble(DateTimeOffset now, bool hasAlarm)
    {
        var isFailure = now - Since > Longest;
        var areMany = Ends.Count >= Many && HasEndedWithin(CalmAfterMany, now);
        return !isFailure && (areMany || (hasAlarm && HasEndedWithin(CalmAfterFew, now)));
    }

    internal EtcdStalls After(MasterProbe probe, DateTimeOffset now)
    {
        var since = probe.IsEtcdSlow ? Since ?? probe.BeganAt : Since;
        if (since is null || probe.IsEtcdHealthy != true)
        {
            return this with { Since = since };
        }

        var recent = Ends.Where(end => now - end < Window);
        return new(null, [.. now - since <= Longest ? recent.Append(now) : recent]);
    }

    private bool HasEndedWithin(TimeSpan time, DateTimeOffset now) => Ends is [.., var last] && now - last < time;
}

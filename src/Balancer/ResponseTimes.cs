namespace ClusterPanel.Balancer;

/// <summary>
/// Learns how long one master takes to respond. With one limit for all, the rules would change twice for each response of a master that is
/// far away or always under load.
/// </summary>
internal sealed class ResponseTimes(TimeLimits limits)
{
    // A slow response counts half as much after 70 others, which take half a minute.
    private const double Fading = 0.99;

    private double _slowest;

    /// <summary>The milliseconds after which a response is overdue.</summary>
    public int Limit => (int)Math.Min(Math.Max(2 * _slowest, limits.Overdue), limits.Response);

    /// <summary>Notes how long a response has taken.</summary>
    public void Add(long milliseconds) => _slowest = Math.Max(milliseconds, _slowest * Fading);
}

namespace ClusterPanel.Infrastructure.Clusters;

/// <summary>
/// Spreads readings that nobody requested: the more hosts a reading needs, the longer the next one waits. A thousand hosts then cost the
/// panel no more CPU time than some dozens, but are read less often.
/// </summary>
/// <param name="pause">The wait for each host.</param>
internal sealed class ReadingPace(TimeSpan pause)
{
    private DateTimeOffset _free;
    private DateTimeOffset _began;

    /// <summary>True if a reading may begin now.</summary>
    /// <param name="now">The current time.</param>
    /// <param name="hosts">The number of hosts that it needs.</param>
    public bool TryBegin(DateTimeOffset now, int hosts)
    {
        // The clock was set back.
        if (now < _began)
        {
            _free = now;
        }

        if (_free > now)
        {
            return false;
        }

        // The watch asks once a second. If several readings fit into a second, they begin together.
        var last = now - ClusterWatch.Tick;
        _free = (_free > last ? _free : last) + hosts * pause;
        _began = now;
        return true;
    }
}

using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Engine;

namespace ClusterPanel.Web.Feeds;

/// <summary>
/// The log lines of one viewer. Without a filter, they come from the shared ring. With a filter, the database is queried whenever there are
/// new lines, so that filter and search cover the whole log.
/// </summary>
public sealed class LogTail(
    DeploymentService deployments,
    Guid deploymentId,
    DeploymentWatch watch,
    string? host,
    string? stage,
    string? search
)
{
    private const int Page = 2000;
    private LogRing _ring = new(LogRing.Capacity);
    private long _after;

    /// <summary>The lines to show.</summary>
    public IReadOnlyList<LogLine> Lines => _ring.Lines;

    /// <summary>True if only some lines are requested.</summary>
    public bool IsFiltered => host is not null || stage is not null || search is not null;

    /// <summary>True until the first lines that match the filter have been read.</summary>
    public bool IsSearching { get; private set; }

    /// <summary>True if there are lines before the first one.</summary>
    public bool HasOlder { get; private set; }

    /// <summary>The number of a line to open the log at, or null for its end.</summary>
    public long? Around { get; init; }

    /// <summary>True if the lines stop before the end of the log. Then new ones are not added.</summary>
    public bool HasNewer { get; private set; }

    /// <summary>Adds the new lines.</summary>
    public async Task PullAsync(CancellationToken cancellationToken)
    {
        var end = watch.LastSequence;
        if (end <= _after || HasNewer)
        {
            return;
        }

        if (_after == 0 && Around is { } line && line <= end)
        {
            await PullAroundAsync(line, cancellationToken);
        }
        else if (IsFiltered && _after == 0)
        {
            await PullNewestAsync(end, cancellationToken);
        }
        else if (IsFiltered)
        {
            await PullFilteredAsync(end, cancellationToken);
        }
        else
        {
            _ring.Append(watch.LinesAfter(_after));
            _after = _ring.Last;
            HasOlder = _ring.First > 1;
        }
    }

    /// <summary>Adds the lines before the first one.</summary>
    public async Task LoadOlderAsync(CancellationToken cancellationToken)
    {
        if (HasOlder)
        {
            await PullBeforeAsync(_ring.First, cancellationToken);
        }
    }

    /// <summary>Adds the next lines after the last one.</summary>
    public async Task LoadNewerAsync(CancellationToken cancellationToken)
    {
        var lines = await Task.Run(() => ReadAsync(new LogQuery(_after, Page), cancellationToken), cancellationToken);
        // The viewer may have skipped to the end meanwhile.
        if (HasNewer)
        {
            HasOlder |= _ring.Count + lines.Count > LogRing.Capacity;
            _ring.Append(lines);
            (_after, HasNewer) = (Math.Max(_after, _ring.Last), lines.Count == Page);
        }
    }

    /// <summary>Replaces the lines with the newest ones.</summary>
    public Task SkipToEndAsync(CancellationToken cancellationToken)
    {
        (_ring, HasNewer) = (new(LogRing.Capacity), false);
        return PullNewestAsync(watch.LastSequence, cancellationToken);
    }

    private async Task PullAroundAsync(long line, CancellationToken cancellationToken)
    {
        (_after, HasNewer, IsSearching) = (line, true, true);
        await PullBeforeAsync(line + 1, cancellationToken);
        await LoadNewerAsync(cancellationToken);
        IsSearching = false;
    }

    // In a long log, millions can match. Reads the newest, and older ones on request.
    private async Task PullNewestAsync(long end, CancellationToken cancellationToken)
    {
        // Another call may begin meanwhile. It adds the lines after these.
        (_after, IsSearching) = (end, true);
        try
        {
            await PullBeforeAsync(end + 1, cancellationToken);
        }
        finally
        {
            IsSearching = false;
        }
    }

    private async Task PullBeforeAsync(long before, CancellationToken cancellationToken)
    {
        // A filter may have to look at all lines, so two cores take one half each. SQLite would do its work on the caller's thread.
        var (all, middle) = (new LogQuery(0, Page) { Before = before }, before / 2);
        LogQuery[] queries = IsFiltered ? [all with { Before = middle + 1 }, all with { After = middle }] : [all];
        var parts = await Task.WhenAll(queries.Select(q => Task.Run(() => ReadAsync(q, cancellationToken), cancellationToken)));
        List<LogLine> lines = [.. parts.SelectMany(part => part).TakeLast(Page)];
        _ring.Prepend(lines);
        HasOlder = lines.Count == Page && _ring.First > 1;
    }

    private async Task PullFilteredAsync(long end, CancellationToken cancellationToken)
    {
        while (true)
        {
            var lines = await ReadAsync(new LogQuery(_after, Page), cancellationToken);
            HasOlder |= _ring.Count + lines.Count > LogRing.Capacity;
            _ring.Append(lines);
            if (lines.Count < Page)
            {
                // The query has covered all lines that were known before it.
                _after = Math.Max(end, _ring.Last);
                return;
            }

            _after = lines[^1].Sequence;
        }
    }

    private Task<IReadOnlyList<LogLine>> ReadAsync(LogQuery query, CancellationToken cancellationToken) =>
        deployments.ReadLogAsync(deploymentId, query with { Host = host, Stage = stage, Search = search }, cancellationToken);
}

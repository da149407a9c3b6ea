using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Web.Feeds;

/// <summary>
/// The poll loop of one deployment, and the data that it has read. Its viewers differ in language, so it translates nothing.
/// </summary>
internal sealed partial class WatchedDeployment(Guid id, IDeploymentStore store, ILogLineStore log, TimeProvider time, ILogger logger)
    : IDisposable
{
    /// <summary>Interval at which new log lines are read. Without new lines, this is one search in an index.</summary>
    public static readonly TimeSpan LogInterval = TimeSpan.FromMilliseconds(50);

    // Stores retry for longer if the database is unavailable, but viewers must learn of it earlier.
    private static readonly TimeSpan ReadTimeout = TimeSpan.FromSeconds(5);

    // Attempts contain evidence and are read completely. This happens less often, and at once after a line of the panel itself, because it
    // writes one for every change of state.
    private const int PollsPerState = 18;
    private const int Page = 2000;
    private readonly CancellationTokenSource _stop = new();
    private readonly Lock _lock = new();
    private readonly LogRing _ring = new(LogRing.Capacity);
    private readonly List<DeploymentWatch> _watches = [];
    private string? _stateMark;
    private bool _endFound;
    private long _after;

    public Guid Id => id;

    public DeploymentSnapshot? Snapshot { get; private set; }

    public bool NotFound { get; private set; }

    public string? Problem { get; private set; }

    public long LastSequence => Interlocked.Read(ref _after);

    public void Start() => _ = Task.Run(() => RunAsync(_stop.Token));

    public void Dispose()
    {
        _stop.Cancel();
        _stop.Dispose();
    }

    public void Add(DeploymentWatch watch)
    {
        lock (_lock)
        {
            _watches.Add(watch);
        }

        watch.Pulse();
    }

    /// <summary>Returns true if no watcher is left.</summary>
    public bool Remove(DeploymentWatch watch)
    {
        lock (_lock)
        {
            _watches.Remove(watch);
            return _watches.Count == 0;
        }
    }

    public IReadOnlyList<LogLine> LinesAfter(long sequence)
    {
        lock (_lock)
        {
            return _ring.After(sequence);
        }
    }

    private async Task RunAsync(CancellationToken cancellationToken)
    {
        try
        {
            using var timer = new PeriodicTimer(LogInterval, time);
            var polls = 0;
            do
            {
                // If nothing runs, new lines come only after a change of the state.
                var withState = polls++ % PollsPerState == 0;
                if (withState || Snapshot is not { Deployment.IsFinished: true })
                {
                    await PollAsync(withState, cancellationToken);
                }
            } while (await timer.WaitForNextTickAsync(cancellationToken));
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
        {
            // No watcher is left.
        }
    }

    private async Task PollAsync(bool withState, CancellationToken cancellationToken)
    {
        bool changed;
        using var timeout = new CancellationTokenSource(ReadTimeout, time);
        using var reading = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, timeout.Token);
        try
        {
            var (lines, fromPanel) = await ReadLinesAsync(reading.Token);
            changed = lines | ((withState || fromPanel) && await ReadStateAsync(reading.Token)) | Problem is not null;
            Problem = null;
        }
        catch (Exception e) when (e is not OperationCanceledException || !cancellationToken.IsCancellationRequested)
        {
            // The loop must survive a database outage. The page shows the problem.
            changed = Problem is null;
            Problem = "The panel cannot read this deployment at the moment and keeps trying. The data shown may be outdated.";
            LogFailed(logger, id, e);
        }

        if (changed)
        {
            lock (_lock)
            {
                _watches.ForEach(w => w.Pulse());
            }
        }
    }

    private async Task<(bool Any, bool FromPanel)> ReadLinesAsync(CancellationToken cancellationToken)
    {
        if (!_endFound)
        {
            // If the log does not fit into the ring anyway, viewers wait for one page only, and load older lines on request.
            var last = await log.ReadLastSequenceAsync(id, cancellationToken);
            Interlocked.Exchange(ref _after, last > LogRing.Capacity ? last - Page : 0);
            _endFound = true;
        }

        var (any, fromPanel) = (false, false);
        while (true)
        {
            var lines = await log.ReadAsync(id, new LogQuery(_after, Page), cancellationToken);
            if (lines.Count > 0)
            {
                lock (_lock)
                {
                    _ring.Append(lines);
                }

                Interlocked.Exchange(ref _after, lines[^1].Sequence);
                (any, fromPanel) = (true, fromPanel || lines.Any(l => l.Stream == LineSource.Panel));
            }

            if (lines.Count < Page)
            {
                return (any, fromPanel);
            }
        }
    }

    private async Task<bool> ReadStateAsync(CancellationToken cancellationToken)
    {
        var deployment = await store.FindAsync(id, cancellationToken);
        if (deployment is null)
        {
            var changed = !NotFound;
            (NotFound, Snapshot) = (true, null);
            return changed;
        }

        var plan = Snapshot?.Plan ?? await store.ReadPlanAsync(id, cancellationToken);
        var attempts = await store.ListAttemptsAsync(id, cancellationToken);
        var requests = await store.ListRequestsAsync(id, cancellationToken);
        var mark = Mark(deployment, attempts, requests.Count);
        if (mark == _stateMark)
        {
            return false;
        }

        _stateMark = mark;
        Snapshot = new DeploymentSnapshot(deployment, plan, attempts, requests);
        return true;
    }

    private static string Mark(Deployment deployment, IReadOnlyList<Attempt> attempts, int requests) =>
        $"{deployment.Status} {deployment.StartedAt:O} {deployment.EndedAt:O} {deployment.Reason?.English} {requests}\n"
        + string.Join('\n', attempts.Select(a => $"{a.Id} {a.Status} {a.EndedAt:O} {a.Activity?.English} {a.Failure?.Evidence.Count}"));

    [LoggerMessage(1, LogLevel.Warning, "Cannot read deployment {Deployment} for its viewers")]
    private static partial void LogFailed(ILogger logger, Guid deployment, Exception exception);
}

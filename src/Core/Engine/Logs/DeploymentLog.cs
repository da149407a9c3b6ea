using System.Collections.Concurrent;
using System.Threading.Channels;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Engine;

/// <summary>
/// Writes the log of one running deployment. Removes secrets and stores lines in batches, at the latest a tenth of a second after they
/// arrive. The queue has a limit: callers wait if the database is slower.
/// </summary>
public sealed class DeploymentLog : IAsyncDisposable
{
    private const int QueueLength = 5000;
    private const int BatchLength = 2000;

    private static readonly TimeSpan FlushInterval = TimeSpan.FromMilliseconds(100);

    private readonly ILogLineStore _store;
    private readonly Lease _lease;
    private readonly TimeProvider _time;
    private readonly Channel<Entry> _queue = Channel.CreateBounded<Entry>(new BoundedChannelOptions(QueueLength) { SingleReader = true });
    private readonly Task _writing;
    private readonly ConcurrentDictionary<(string Host, LineSource Stream), KeyBlock> _keys = new();
    private volatile TaskCompletionSource _flushRequested = NewSignal();
    private long _lastSequence;
    private Exception? _failure;

    private DeploymentLog(ILogLineStore store, Lease lease, long last, TimeProvider time)
    {
        _lastSequence = last;
        _store = store;
        _lease = lease;
        _time = time;
        _writing = WriteBatchesAsync();
    }

    /// <summary>Continues the log of a deployment.</summary>
    public static async Task<DeploymentLog> OpenAsync(
        ILogLineStore store,
        Lease lease,
        TimeProvider time,
        CancellationToken cancellationToken
    ) => new(store, lease, await store.ReadLastSequenceAsync(lease.DeploymentId, cancellationToken), time);

    /// <summary>Removes secrets before a line is stored.</summary>
    public Redactor Redactor { get; } = new();

    /// <summary>Adds a line to the queue.</summary>
    /// <param name="stage">Key of the stage, or empty.</param>
    /// <param name="host">Name of the host in the inventory, or empty.</param>
    /// <param name="stream">Source of the line.</param>
    /// <param name="text">The text. Line breaks split it into several lines.</param>
    /// <param name="cancellationToken">Cancels the wait for space in the queue.</param>
    public async ValueTask WriteAsync(string stage, string host, LineSource stream, Message text, CancellationToken cancellationToken)
    {
        var lines =
            from part in text.Code is null ? [text] : text.Lines()
            from line in part.English.Split('\n')
            select new NewLogLine(_time.GetUtcNow(), stage, host, stream, line.TrimEnd('\r'))
            {
                Message = part.Code is not null && part.English == line ? part : null,
            };
        foreach (var line in Clean(lines))
        {
            await QueueAsync(new Entry([line], null, null), cancellationToken);
        }
    }

    /// <summary>Stores lines of a background command together with the offsets where they end. Returns when they are stored.</summary>
    public Task WriteAsync(IReadOnlyList<NewLogLine> lines, StreamOffsets offsets, CancellationToken cancellationToken) =>
        StoreNowAsync([.. Clean(lines)], offsets, cancellationToken);

    /// <summary>The stored offsets of a background command's output. Zero if nothing is stored.</summary>
    public Task<StreamOffsets> ReadOffsetsAsync(string unit, CancellationToken cancellationToken) =>
        _store.ReadOffsetsAsync(_lease.DeploymentId, unit, cancellationToken);

    /// <summary>Waits until all queued lines are stored.</summary>
    public Task FlushAsync(CancellationToken cancellationToken) => StoreNowAsync([], null, cancellationToken);

    /// <summary>Stores all queued lines and closes the log.</summary>
    public async ValueTask DisposeAsync()
    {
        _queue.Writer.TryComplete();
        await _writing;
    }

    // Every line passes here. Removes secrets and shortens lines that are too long for a page.
    private IEnumerable<NewLogLine> Clean(IEnumerable<NewLogLine> lines)
    {
        foreach (var line in lines)
        {
            var key = _keys.GetOrAdd((line.Host, line.Stream), _ => new KeyBlock());
            string? text;
            lock (key)
            {
                text = Redactor.CleanLine(line.Text, key);
            }

            if (text is not null)
            {
                text = LogLimits.Shorten(text, LogLimits.LongestLine);
                yield return line with
                {
                    Text = text,
                    // A message must not keep what its line has lost, such as the rest of a key that began on an earlier one.
                    Message = line.Message is { } message && Redactor.Clean(message) is var clean && clean.English == text ? clean : null,
                };
            }
        }
    }

    private async Task StoreNowAsync(IReadOnlyList<NewLogLine> lines, StreamOffsets? offsets, CancellationToken cancellationToken)
    {
        var stored = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        await QueueAsync(new Entry(lines, offsets, stored), cancellationToken);
        _flushRequested.TrySetResult();
        await stored.Task.WaitAsync(cancellationToken);
    }

    private async ValueTask QueueAsync(Entry entry, CancellationToken cancellationToken)
    {
        try
        {
            await _queue.Writer.WriteAsync(entry, cancellationToken);
            if (_queue.Reader.Count >= BatchLength)
            {
                _flushRequested.TrySetResult();
            }
        }
        catch (ChannelClosedException) when (_failure is not null)
        {
            throw _failure;
        }
    }

    private async Task WriteBatchesAsync()
    {
        var batch = new List<Entry>();
        var length = 0;
        try
        {
            while (await _queue.Reader.WaitToReadAsync())
            {
                // Collects lines for a moment, unless a caller waits until they are stored, or they fill a batch. After a full batch, such
                // lines may still be in the queue.
                if (length < BatchLength)
                {
                    await _flushRequested.Task.WaitAsync(FlushInterval, _time).ConfigureAwait(Awaiting.Quietly);
                    if (_flushRequested.Task.IsCompleted)
                    {
                        _flushRequested = NewSignal();
                    }
                }

                length = 0;
                while (length < BatchLength && _queue.Reader.TryRead(out var entry))
                {
                    batch.Add(entry);
                    length += entry.Lines.Count;
                }

                await StoreAsync(batch);
                batch.Clear();
            }
        }
        catch (Exception e)
        {
            // Any failure of the log stops the deployment, because changes must not continue without a record.
            _failure = e;
            _queue.Writer.TryComplete(e);
            while (_queue.Reader.TryRead(out var entry))
            {
                batch.Add(entry);
            }

            foreach (var entry in batch)
            {
                entry.Stored?.TrySetException(e);
            }
        }
    }

    private async Task StoreAsync(List<Entry> batch)
    {
        var lines = batch.SelectMany(e => e.Lines).ToList();
        var offsets = batch.Select(e => e.Offsets).OfType<StreamOffsets>().GroupBy(o => o.Unit).Select(g => g.Last()).ToList();
        if (lines.Count > 0 || offsets.Count > 0)
        {
            await _store.AppendAsync(_lease, _lastSequence + 1, lines, offsets, CancellationToken.None);
            _lastSequence += lines.Count;
        }

        foreach (var entry in batch)
        {
            entry.Stored?.TrySetResult();
        }
    }

    private static TaskCompletionSource NewSignal() => new(TaskCreationOptions.RunContinuationsAsynchronously);

    private sealed record Entry(IReadOnlyList<NewLogLine> Lines, StreamOffsets? Offsets, TaskCompletionSource? Stored);
}

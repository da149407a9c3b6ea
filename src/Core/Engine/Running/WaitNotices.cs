using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Engine;

/// <summary>Says in the log every 30 seconds what an attempt waits for, and what it saw last.</summary>
internal sealed class WaitNotices(AttemptScope scope, Message what)
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(30);

    // The log would not recognize a single line from the middle of a private key.
    private readonly KeyBlock _output = new();
    private readonly KeyBlock _error = new();
    private volatile Message? _last;

    /// <summary>Notes why a condition is not met.</summary>
    public void See(Message reason) => _last = reason;

    /// <summary>Notes a line of a command.</summary>
    public void See(OutputLine line)
    {
        var text = (line.Stream == LineSource.Error ? _error : _output).Clean(line.Text);
        if (!string.IsNullOrWhiteSpace(text))
        {
            _last = text;
        }
    }

    /// <summary>Writes notices until the work has ended. The caller awaits the work for its result.</summary>
    public async Task DuringAsync(Task work, CancellationToken cancellationToken)
    {
        var start = scope.Run.Time.GetTimestamp();
        while (true)
        {
            await work.WaitAsync(Interval, scope.Run.Time, cancellationToken).ConfigureAwait(Awaiting.Quietly);
            if (work.IsCompleted || cancellationToken.IsCancellationRequested)
            {
                return;
            }

            var last = _last is { } text ? scope.Run.Log.Redactor.Clean(text) : null;
            // The work must not be left running alone. If the log has failed, the attempt's next line reports it.
            await scope
                .SayAsync(EngineMessages.StillWaiting(what, scope.Run.Time.GetElapsedTime(start), last), cancellationToken)
                .AsTask()
                .ConfigureAwait(Awaiting.Quietly);
        }
    }
}

using Renci.SshNet;

namespace ClusterPanel.Infrastructure.Ssh;

/// <summary>
/// Detects lost connections, because SSH.NET does not: its IsConnected stays true. While commands run, a connection without progress is
/// checked, and closed if it does not respond in time. Callers limit how long a command may take.
/// </summary>
internal sealed class SshWatchdog : IDisposable
{
    private static readonly TimeSpan ShellTime = TimeSpan.FromSeconds(1);
    private readonly SshClient _client;
    private readonly SshSettings _settings;
    private readonly TimeProvider _time;
    private readonly Action<string> _giveUp;
    private readonly ITimer _timer;
    private readonly Lock _lock = new();
    private long _lastHeard;
    private int _running;
    private Task<bool>? _check;

    public SshWatchdog(SshClient client, SshSettings settings, TimeProvider time, Action<string> giveUp)
    {
        (_client, _settings, _time, _giveUp) = (client, settings, time, giveUp);
        _lastHeard = time.GetTimestamp();
        _timer = time.CreateTimer(_ => Watch(), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
    }

    /// <summary>Records progress: the host sent something, or accepted something.</summary>
    public void Heard() => Volatile.Write(ref _lastHeard, _time.GetTimestamp());

    public void CommandStarted()
    {
        lock (_lock)
        {
            if (++_running == 1)
            {
                _timer.Change(_settings.ProbeAfter, Timeout.InfiniteTimeSpan);
            }
        }
    }

    public void CommandEnded()
    {
        lock (_lock)
        {
            if (--_running == 0)
            {
                _timer.Change(Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
            }
        }
    }

    /// <summary>
    /// True if there was progress recently, or if the host responds now. The check continues after a caller has stopped waiting, so a lost
    /// connection is closed in any case.
    /// </summary>
    public async Task<bool> IsAliveAsync(CancellationToken cancellationToken) =>
        UntilCheck() > TimeSpan.Zero || await CheckAsync().WaitAsync(cancellationToken);

    public void Dispose() => _timer.Dispose();

    private void Watch()
    {
        lock (_lock)
        {
            if (_running == 0)
            {
                return;
            }

            var left = UntilCheck();
            if (left <= TimeSpan.Zero)
            {
                CheckAsync().Forget();
                left = _settings.ProbeAfter;
            }

            _timer.Change(left, Timeout.InfiniteTimeSpan);
        }
    }

    private TimeSpan UntilCheck() => _settings.ProbeAfter - _time.GetElapsedTime(Volatile.Read(ref _lastHeard));

    /// <summary>Joins a running check, or starts one.</summary>
    private Task<bool> CheckAsync()
    {
        lock (_lock)
        {
            return _check is { IsCompleted: false } ? _check : _check = CheckOnceAsync();
        }
    }

    private async Task<bool> CheckOnceAsync()
    {
        // An upload may fill a slow connection for a while. Otherwise a response comes soon or never.
        var timeout = Volatile.Read(ref _running) > 0 ? _settings.ProbeTimeout : _settings.AnswerTimeout;
        if (await ProbeAsync(timeout))
        {
            return true;
        }

        _giveUp(SshMessages.NoResponse(timeout.TotalSeconds).English);
        return false;
    }

    // SSH.NET's own keep-alive messages request no response, so they cannot detect a lost connection. Opening a channel can.
    private async Task<bool> ProbeAsync(TimeSpan timeout)
    {
        var probe = DedicatedThread.RunAsync(() =>
        {
            var channel = SshChannel.Open(_client, "true", Heard);
            channel.Ended.Forget();
            Heard();

            // The host counts the session until its shell ends. With MaxSessions 1, the next command would be refused before.
            Task.WaitAny([channel.Ended], ShellTime);
            channel.Command.Dispose();
        });
        probe.Forget();
        try
        {
            await probe.WaitAsync(timeout, _time);
            return true;
        }
        catch (Exception e) when (SshFailures.IsRefusal(e))
        {
            // The host refused because it has no free session. That is a response as well.
            Heard();
            return true;
        }
        catch (Exception e) when (SshFailures.IsLink(e) || e is TimeoutException)
        {
            return false;
        }
    }
}

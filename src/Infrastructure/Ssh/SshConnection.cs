using Microsoft.Extensions.Logging;
using Renci.SshNet;

namespace ClusterPanel.Infrastructure.Ssh;

/// <summary>
/// A connection to a host, shared by everything that uses the host. After it was retired, it closes with its last lease. A lost connection
/// closes at once.
/// </summary>
internal sealed class SshConnection : IDisposable
{
    private readonly SshClient _client;
    private readonly SshSettings _settings;
    private readonly ILogger _logger;
    private readonly CancellationTokenSource _lost = new();
    private readonly SshWatchdog _watchdog;
    private readonly Lock _lock = new();
    private int _leases;
    private int _commands;
    private bool _retired;
    private bool _closed;

    public SshConnection(
        SshClient client,
        SshLogin login,
        ForbiddenChannels forbidden,
        SshSettings settings,
        TimeProvider time,
        ILogger logger
    )
    {
        (_client, Login, _settings, _logger) = (client, login, settings, logger);
        OldAlgorithms = Sha1Algorithms.InUse(client.ConnectionInfo);
        _watchdog = new(client, settings, time, GiveUp);
        Forwarding = new(client, forbidden, settings, time);
        Commands = new(this, client, _watchdog, time);
        client.ErrorOccurred += (_, e) => GiveUp(login.Redactor.Clean(e.Exception.Message));
    }

    public SshLogin Login { get; }

    /// <summary>How commands become root. The first one finds it out.</summary>
    public RootAccess Root { get; set; }

    /// <inheritdoc cref="Core.Hosts.IHostSession.OldAlgorithms"/>
    public IReadOnlyList<string> OldAlgorithms { get; }

    /// <summary>Runs commands on the host.</summary>
    public SshCommandRunner Commands { get; }

    /// <summary>Forwards ports to the host's network.</summary>
    public SshForwarding Forwarding { get; }

    /// <summary>Canceled when the connection is lost.</summary>
    public CancellationToken Lost => _lost.Token;

    /// <summary>Why the connection was lost, without secrets, or null.</summary>
    public string? Reason { get; private set; }

    /// <summary>True if the connection accepts leases.</summary>
    public bool IsUsable
    {
        get
        {
            lock (_lock)
            {
                return !_retired && IsConnected();
            }
        }
    }

    /// <summary>The number of leases for commands.</summary>
    public int RunningCommands
    {
        get
        {
            lock (_lock)
            {
                return _commands;
            }
        }
    }

    /// <summary>Returns a lease, or null if the connection accepts no more.</summary>
    public SshLease? TryLend() => TryLend(0, int.MaxValue);

    /// <summary>Returns a lease for a command, or null if the connection accepts no more or has that many.</summary>
    public SshLease? TryLendForCommand(int max) => TryLend(1, max);

    private SshLease? TryLend(int commands, int max)
    {
        lock (_lock)
        {
            if (!IsUsable || _commands + commands > max)
            {
                return null;
            }

            _leases++;
            _commands += commands;
            AdjustKeepAlive();
            return new SshLease(this, () => ReleaseLease(commands));
        }
    }

    /// <summary>Accepts no more leases. The connection closes when the last one is released.</summary>
    public void Retire()
    {
        lock (_lock)
        {
            _retired = true;
        }

        CloseIfUnused();
    }

    void IDisposable.Dispose() => Retire();

    /// <inheritdoc cref="SshWatchdog.IsAliveAsync"/>
    public Task<bool> IsAliveAsync(CancellationToken cancellationToken) => _watchdog.IsAliveAsync(cancellationToken);

    private bool IsConnected()
    {
        try
        {
            return _client.IsConnected;
        }
        catch (ObjectDisposedException)
        {
            return false;
        }
    }

    private void ReleaseLease(int commands)
    {
        lock (_lock)
        {
            _leases--;
            _commands -= commands;
            AdjustKeepAlive();
        }

        CloseIfUnused();
    }

    private void AdjustKeepAlive()
    {
        if (!_closed)
        {
            _client.KeepAliveInterval = _commands > 0 ? _settings.KeepAlive : _settings.IdleKeepAlive;
        }
    }

    private void CloseIfUnused()
    {
        lock (_lock)
        {
            if (!_retired || _leases > 0 || _closed)
            {
                return;
            }

            _closed = true;
        }

        Log.Closed(_logger, Login.HostName);
        Close();
    }

    /// <summary>Closes a lost connection and cancels everything that waits for it.</summary>
    private void GiveUp(string reason)
    {
        lock (_lock)
        {
            _retired = true;
            if (_closed)
            {
                return;
            }

            _closed = true;
            Reason = reason;
        }

        Log.GivenUp(_logger, Login.HostName, reason);
        Close();
    }

    private void Close()
    {
        _watchdog.Dispose();
        _lost.CancelAsync().Forget();
        DedicatedThread.RunAsync(_client.Dispose).Forget();
    }
}

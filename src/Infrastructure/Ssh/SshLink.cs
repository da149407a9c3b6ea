using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Infrastructure.Ssh;

/// <summary>
/// The shared connections to one host: one, or several if the host allows fewer sessions on each than commands run at once (MaxSessions).
/// The connections are opened when necessary, and again after they were lost.
/// </summary>
internal sealed class SshLink(SshLogin login, SshDialer dialer) : IDisposable
{
    private readonly SemaphoreSlim _dialing = new(1);
    private readonly SemaphoreSlim _turns = new(dialer.Settings.Channels);
    private readonly Lock _lock = new();
    private readonly List<SshConnection> _open = [];

    // sshd does not announce its MaxSessions. Every refused session reveals more.
    private volatile int _sessions = dialer.Settings.Channels;

    public SshLogin Login => login;

    public SshSettings Settings => dialer.Settings;

    /// <inheritdoc cref="IHostSession.OldAlgorithms"/>
    public IReadOnlyList<string> OldAlgorithms => Open() is [var first, ..] ? first.OldAlgorithms : [];

    /// <summary>Opens a connection unless there is one. Its next use finds out whether it still responds.</summary>
    public async Task ConnectAsync(CancellationToken cancellationToken) =>
        (await LendAsync(c => c.TryLend(), checks: false, cancellationToken)).Dispose();

    /// <summary>Returns a lease of a connection that responds. The caller disposes of it.</summary>
    public Task<SshLease> LendAsync(CancellationToken cancellationToken) => LendAsync(c => c.TryLend(), checks: true, cancellationToken);

    /// <summary>Returns a lease for one command, on a connection with a free session. Waits while too many run on the host.</summary>
    /// <param name="timeout">The command's time limit.</param>
    /// <param name="patience">Ends that wait.</param>
    public async Task<SshLease> LendForCommandAsync(TimeSpan timeout, CancellationToken patience, CancellationToken cancellationToken)
    {
        await _turns.WaitAsync(patience);
        try
        {
            // The command's own channel reveals a lost connection as well, unless its time is over before.
            var lease = await LendAsync(c => c.TryLendForCommand(_sessions), checks: timeout <= Settings.AnswerTimeout, cancellationToken);
            return new SshLease(lease.Connection, () =>
            {
                lease.Dispose();
                _turns.Release();
            });
        }
        catch
        {
            _turns.Release();
            throw;
        }
    }

    /// <summary>
    /// Lowers the number of commands on each connection after the host refused a session to one of them. Returns false if the other
    /// commands of the connection do not explain that.
    /// </summary>
    public bool Learn(SshConnection connection)
    {
        lock (_lock)
        {
            var others = connection.RunningCommands - 1;
            if (others < 1 || connection.Commands.HasAbandoned)
            {
                return false;
            }

            _sessions = Math.Min(_sessions, others);
            return true;
        }
    }

    /// <summary>Closes the connections when their last leases are released.</summary>
    public void Dispose()
    {
        foreach (var connection in Open())
        {
            Drop(connection);
        }
    }

    private async Task<SshLease> LendAsync(Func<SshConnection, SshLease?> take, bool checks, CancellationToken cancellationToken)
    {
        await _dialing.WaitAsync(cancellationToken);
        try
        {
            foreach (var connection in Open())
            {
                if (take(connection) is { } lease)
                {
                    if (!checks || await RespondsAsync(lease, cancellationToken))
                    {
                        return lease;
                    }

                    lease.Dispose();
                    Drop(connection);
                }
                else if (!connection.IsUsable)
                {
                    Drop(connection);
                }
            }

            var opened = await dialer.DialAsync(login, cancellationToken);
            if (take(opened) is { } first)
            {
                lock (_lock)
                {
                    _open.Add(opened);
                }

                return first;
            }

            opened.Retire();
            var cause = opened.Reason is { } reason ? $": {reason}" : "";
            throw new HostUnreachableException(
                login.HostName,
                SshMessages.ClosedAfterLogin(login.HostName, login.User, cause),
                responded: true
            );
        }
        finally
        {
            _dialing.Release();
        }
    }

    private SshConnection[] Open()
    {
        lock (_lock)
        {
            return [.. _open];
        }
    }

    private void Drop(SshConnection connection)
    {
        lock (_lock)
        {
            _open.Remove(connection);
        }

        connection.Retire();
    }

    private static async Task<bool> RespondsAsync(SshLease lease, CancellationToken cancellationToken)
    {
        try
        {
            return await lease.Connection.IsAliveAsync(cancellationToken);
        }
        catch
        {
            lease.Dispose();
            throw;
        }
    }
}

using System.Collections.Concurrent;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Engine;

/// <summary>The SSH sessions of a running deployment. It opens one for each host when it is first needed.</summary>
public sealed class SessionPool(IHostStore hosts, IHostSessions sessions, ICredentialStore credentials, Redactor redactor)
    : IAsyncDisposable
{
    private readonly ConcurrentDictionary<Guid, SemaphoreSlim> _locks = new();
    private readonly ConcurrentDictionary<Guid, IHostSession> _openSessions = new();

    /// <summary>Opens or returns the session of a host. From now on, the log masks the secrets of its credential.</summary>
    /// <exception cref="HostException">The host cannot be used. The exception's kind says why.</exception>
    public async Task<IHostSession> GetAsync(Guid hostId, string hostName, CancellationToken cancellationToken)
    {
        var hostLock = _locks.GetOrAdd(hostId, _ => new SemaphoreSlim(1, 1));
        await hostLock.WaitAsync(cancellationToken);
        try
        {
            if (_openSessions.TryGetValue(hostId, out var session))
            {
                return session;
            }

            var host = await hosts.FindAsync(hostId, cancellationToken)
                ?? throw new HostKeyNotTrustedException(hostName, EngineMessages.HostNotInInventory(hostName));
            var (_, secrets) = await credentials.OpenAsync(host.CredentialId, cancellationToken);
            redactor.Add(secrets.All());

            return _openSessions[hostId] = await sessions.OpenAsync(host, cancellationToken);
        }
        finally
        {
            hostLock.Release();
        }
    }

    /// <summary>Closes a session whose connection may be broken. The next use connects again with the current settings.</summary>
    public async Task DropAsync(Guid hostId)
    {
        if (_openSessions.TryRemove(hostId, out var session))
        {
            await session.DisposeAsync();
        }
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        foreach (var id in _openSessions.Keys)
        {
            await DropAsync(id);
        }
    }
}

using ClusterPanel.Core.Hosts;
using Microsoft.Extensions.Logging;

namespace ClusterPanel.Infrastructure.Ssh;

/// <inheritdoc cref="IHostSessions"/>
internal sealed class SshHostSessions : IHostSessions, IDisposable
{
    // For pages and the database, while all logins are running.
    private const int SpareThreads = 12;

    private readonly ICredentialStore _credentials;
    private readonly IHostStore _hosts;
    private readonly SshSettings _settings;
    private readonly TimeProvider _time;
    private readonly ILogger _logger;
    private readonly SshDialer _dialer;
    private readonly PoolThreads _loginThreads;
    private readonly Lock _lock = new();
    private readonly Dictionary<SshLinkKey, SharedLink> _links = [];
    private bool _disposed;

    public SshHostSessions(
        ICredentialStore credentials,
        IHostStore hosts,
        SshSettings settings,
        TimeProvider time,
        ILogger<SshHostSessions> logger
    )
    {
        (_credentials, _hosts, _settings, _time, _logger) = (credentials, hosts, settings, time, logger);
        _dialer = new(settings, time, logger);
        _loginThreads = new(settings.Dials + SpareThreads);
    }

    public Task<IHostSession> OpenAsync(Host host, CancellationToken cancellationToken) => OpenAsync(host, true, cancellationToken);

    public Task<IHostSession> ConnectAsync(Host host, CancellationToken cancellationToken) => OpenAsync(host, false, cancellationToken);

    public async Task<IHostSession> OpenAsync(
        Host host,
        Credential credential,
        CredentialSecrets secrets,
        CancellationToken cancellationToken
    )
    {
        var link = new SshLink(LoginOf(host, credential, secrets), _dialer);
        try
        {
            await new RootCommand(link, _time).CheckAsync(cancellationToken);
            return new SshHostSession(host, link, _settings, _time, _logger, link.Dispose);
        }
        catch
        {
            link.Dispose();
            throw;
        }
    }

    public async Task<HostKey> ReadHostKeyAsync(Host host, CancellationToken cancellationToken)
    {
        if (host.BastionId is null)
        {
            return await _dialer.ReadHostKeyAsync(host.Address, host.Port, host.Endpoint, cancellationToken);
        }

        await using var tunnel = await OpenTunnelAsync(host, cancellationToken);
        return await SshTunnels.ThroughAsync(
            tunnel,
            host.Name,
            host.Endpoint,
            port => _dialer.ReadHostKeyAsync("127.0.0.1", port, host.Endpoint, cancellationToken),
            cancellationToken
        );
    }

    public async Task<bool> IsSshServerAsync(string address, int port, CancellationToken cancellationToken) =>
        (await Greeting.ReadAsync(address, port, _settings.ScanTimeout, _time, cancellationToken)).IsSshServer;

    private async Task<IHostSession> OpenAsync(Host host, bool needsRoot, CancellationToken cancellationToken)
    {
        var trusted = TrustedKey(host);
        Credential credential;
        CredentialSecrets secrets;
        try
        {
            (credential, secrets) = await _credentials.OpenAsync(host.CredentialId, cancellationToken);
        }
        catch (KeyNotFoundException e)
        {
            throw new HostAuthenticationException(host.Name, SshMessages.CredentialRemoved(host.Name), e);
        }

        var key = SshLinkKey.Of(host, trusted, credential);
        var shared = Share(key, () => new SshLink(LoginOf(host, credential, secrets), _dialer));
        try
        {
            if (needsRoot)
            {
                await new RootCommand(shared.Link, _time).CheckAsync(cancellationToken);
            }
            else
            {
                await shared.Link.ConnectAsync(cancellationToken);
            }

            return SessionOf(host, key, shared);
        }
        catch
        {
            Unshare(key, shared, TimeSpan.Zero);
            throw;
        }
    }

    public void Dispose()
    {
        lock (_lock)
        {
            _disposed = true;
            foreach (var shared in _links.Values)
            {
                shared.Link.Dispose();
            }

            _links.Clear();
        }

        _loginThreads.Dispose();
    }

    private static HostKey TrustedKey(Host host) =>
        host.TrustedKey ?? throw new HostKeyNotTrustedException(host.Name, SshMessages.HostKeyNotApproved(host.Name));

    // Apart from OpenAsync, whose closure has the credential. Its scope can list a thousand addresses, and sessions stay open.
    private SshHostSession SessionOf(Host host, SshLinkKey key, SharedLink shared) =>
        new(host, shared.Link, _settings, _time, _logger, () => Unshare(key, shared, _settings.KeepUnused));

    private SshLogin LoginOf(Host host, Credential credential, CredentialSecrets secrets) =>
        new(host, credential, secrets, TrustedKey(host))
        {
            Tunnel = host.BastionId is null ? null : cancellationToken => OpenTunnelAsync(host, cancellationToken),
        };

    private async Task<IPortForward> OpenTunnelAsync(Host host, CancellationToken cancellationToken)
    {
        var bastion = await _hosts.FindAsync(host.BastionId!.Value, cancellationToken)
            ?? throw new HostAuthenticationException(host.Name, SshMessages.BastionRemoved(host.Name));
        try
        {
            // The user of a bastion needs neither a shell nor root rights.
            await using var session = await ConnectAsync(bastion, cancellationToken);
            return await session.ForwardAsync(host.Address, host.Port, cancellationToken);
        }
        catch (HostException e)
        {
            // The failure is the bastion's. The host behind it may run, and its key may be the same.
            var message = SshMessages.BastionFailed(host.Name, bastion.Name, e.Reason);
            throw e.Kind == FailureKind.Network
                ? new HostUnreachableException(host.Name, message, responded: true)
                : new HostAuthenticationException(host.Name, message);
        }
    }

    private SharedLink Share(SshLinkKey key, Func<SshLink> create)
    {
        lock (_lock)
        {
            ObjectDisposedException.ThrowIf(_disposed, this);
            if (!_links.TryGetValue(key, out var shared))
            {
                _links[key] = shared = new SharedLink(create());
            }

            shared.Users++;
            return shared;
        }
    }

    private void Unshare(SshLinkKey key, SharedLink shared, TimeSpan keepFor)
    {
        lock (_lock)
        {
            if (--shared.Users > 0)
            {
                return;
            }

            if (keepFor > TimeSpan.Zero && !_disposed)
            {
                var count = ++shared.TimesUnused;
                _ = CloseLaterAsync(key, shared, count, keepFor);
                return;
            }

            Remove(key, shared);
        }
    }

    private async Task CloseLaterAsync(SshLinkKey key, SharedLink shared, int count, TimeSpan keepFor)
    {
        await Task.Delay(keepFor, _time);
        lock (_lock)
        {
            if (shared.Users == 0 && shared.TimesUnused == count)
            {
                Remove(key, shared);
            }
        }
    }

    private void Remove(SshLinkKey key, SharedLink shared)
    {
        if (_links.TryGetValue(key, out var current) && current == shared)
        {
            _links.Remove(key);
        }

        shared.Link.Dispose();
    }

    private sealed class SharedLink(SshLink link)
    {
        public SshLink Link { get; } = link;

        public int Users { get; set; }

        /// <summary>How often the link became unused. A change means that somebody used it in the meantime.</summary>
        public int TimesUnused { get; set; }
    }
}

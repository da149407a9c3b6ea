using ClusterPanel.Core.Hosts;
using Microsoft.Extensions.Logging;
using Renci.SshNet;

namespace ClusterPanel.Infrastructure.Ssh;

/// <summary>Opens connections: checks the host key and logs in.</summary>
internal sealed class SshDialer(SshSettings settings, TimeProvider time, ILogger logger) : IDisposable
{
    private readonly SemaphoreSlim _dials = new(settings.Dials);
    private readonly Sha1Algorithms _sha1 = new();
    private readonly DecryptedKeys _keys = new();

    public SshSettings Settings => settings;

    public void Dispose() => _dials.Dispose();

    public async Task<SshConnection> DialDirectAsync(SshLogin login, CancellationToken cancellationToken)
    {
        var started = time.GetTimestamp();
        var forbidden = new ForbiddenChannels();
        var client = await ConnectAsync(
            login.HostName,
            login.Endpoint,
            () => Prepare(login, forbidden.Watch),
            (e, notice) => Explain(login, e, notice),
            login.Redactor,
            cancellationToken
        );
        var took = time.GetElapsedTime(started);
        Log.LoggedIn(logger, login.HostName, login.Endpoint, login.User, took);
        return new SshConnection(client, login, forbidden, settings, time, logger);
    }

    /// <summary>Reads the key that a host presents, and disconnects before any login.</summary>
    public async Task<HostKey> ReadHostKeyAsync(string address, int port, string endpoint, CancellationToken cancellationToken)
    {
        try
        {
            using var client = await ConnectAsync(
                endpoint,
                endpoint,
                () =>
                    Prepare(address, port, "none", null, [new NoneAuthenticationMethod("none")], key => new KeySeenException(
                        endpoint,
                        key
                    )),
                (_, _) => null,
                Redactor.OfShapes,
                cancellationToken
            );
            throw new HostUnreachableException(endpoint, SshMessages.NoHostKey(endpoint));
        }
        catch (KeySeenException e)
        {
            // The key was rejected on purpose, so that the library disconnects before the login.
            return e.Key;
        }
    }

    private Prepared Prepare(SshLogin login, Action<Session> onSession)
    {
        AuthenticationMethod[] methods;
        try
        {
            var key =
                login.Kind == CredentialKind.Password
                    ? null
                    : new KeyLogin(
                        login.User,
                        Sha1Algorithms.Last(_keys.Open(login.Secrets.PrivateKey ?? "", login.Secrets.Passphrase)),
                        onSession
                    );
            var password = PasswordLogin.Methods(login.User, login.Secrets.Password, key, onSession);
            methods = key is null ? password : [key, .. password];
        }
        catch (Exception e) when (login.Kind == CredentialKind.PrivateKey && e is not OutOfMemoryException)
        {
            throw new HostAuthenticationException(login.HostName, SshMessages.KeyUndecryptable(login.CredentialName), e);
        }

        return Prepare(login.Address, login.Port, login.User, login.TrustedKey, methods, seen =>
            seen.Fingerprint == login.TrustedKey.Fingerprint ? null : new HostKeyChangedException(login.HostName, login.TrustedKey, seen)
        );
    }

    private Prepared Prepare(
        string address,
        int port,
        string user,
        HostKey? pinned,
        AuthenticationMethod[] methods,
        Func<HostKey, HostException?> check
    )
    {
        var connection = new ConnectionInfo(address, port, user, methods) { Timeout = settings.AnswerTimeout };
        HostKeys.Prefer(connection, pinned);
        _sha1.Limit(connection, pinned);

        // The GCM ciphers need one pass over the data, and less memory than the library's first choice, AES-CTR with an HMAC.
        connection.Encryptions.SetPosition("aes256-gcm@openssh.com", 0);
        connection.Encryptions.SetPosition("aes128-gcm@openssh.com", 1);

        // sshd closes the connection if these get no response (ClientAliveInterval). On the channel of a forwarded port, SSH.NET
        // responds only to requests that it does not know.
        connection.ChannelRequests.Remove("keepalive@openssh.com");
        var prepared = new Prepared(new SshClient(connection), connection);
        prepared.Client.HostKeyReceived += (_, e) =>
        {
            prepared.Refusal = check(HostKey.Read(e.HostKey));
            e.CanTrust = prepared.Refusal is null;
            prepared.Notice = e.CanTrust ? "" : null;
        };
        connection.AuthenticationBanner += (_, e) => prepared.Notice = e.BannerMessage;
        return prepared;
    }

    // An overloaded sshd disconnects before the login. Repeated logins could make fail2ban block the panel.
    private static HostException? Explain(SshLogin login, Exception e, string? notice) =>
        notice is null ? null
        : SshFailures.IsRejection(e) ? SshFailures.Login(login, e, notice)
        : SshFailures.HungUpEarly(e) ? SshFailures.Closed(login, notice)
        : null;

    private async Task<SshClient> ConnectAsync(
        string name,
        string endpoint,
        Func<Prepared> prepare,
        Func<Exception, string?, HostException?> explain,
        Redactor redactor,
        CancellationToken cancellationToken
    )
    {
        var greeting = Greeting.None;
        for (var attempt = 1; ; attempt++)
        {
            TimeSpan pause;
            await _dials.WaitAsync(cancellationToken);
            try
            {
                return await ConnectOnceAsync(name, endpoint, prepare, explain, redactor, cancellationToken);
            }
            catch (HungUpException e)
            {
                // Once may be an accident. Then the host's own words decide what to do.
                if (attempt == 2 || attempt > settings.DialRetries)
                {
                    greeting = await Greeting.ReadAsync(e.Address, e.Port, settings.AnswerTimeout, time, cancellationToken);
                }

                if (attempt > settings.DialRetries || greeting.IsOtherProgram)
                {
                    throw SshFailures.HungUp(name, endpoint, greeting);
                }

                pause = TimeSpan.FromMilliseconds(Math.Min(200 << attempt, 5000) * (0.5 + Random.Shared.NextDouble()));
                pause = greeting.IsPenalty && pause < settings.PenaltyPause ? settings.PenaltyPause : pause;
                Log.DialAgain(logger, name, attempt, pause);
            }
            finally
            {
                _dials.Release();
            }

            await Task.Delay(pause, time, cancellationToken);
        }
    }

    private async Task<SshClient> ConnectOnceAsync(
        string name,
        string endpoint,
        Func<Prepared> prepare,
        Func<Exception, string?, HostException?> explain,
        Redactor redactor,
        CancellationToken cancellationToken
    )
    {
        var prepared = prepare();
        var client = prepared.Client;

        // One timeout covers everything until the host's greeting, because a host may send one character a minute. The steps after it
        // cannot be canceled, but each has a timeout of its own. The client of an abandoned attempt is disposed when they end.
        using var greeting = new CancellationTokenSource(settings.AnswerTimeout, time);
        using var cancellation = CancellationTokenSource.CreateLinkedTokenSource(greeting.Token, cancellationToken);
        client.ServerIdentificationReceived += (_, _) => greeting.CancelAfter(Timeout.InfiniteTimeSpan);
        var connecting = Task.Run(() => client.ConnectAsync(cancellation.Token), CancellationToken.None);
        try
        {
            await connecting.WaitAsync(settings.DialTimeout, time, cancellationToken);
            return client;
        }
        catch (OperationCanceledException e) when (!cancellationToken.IsCancellationRequested)
        {
            connecting
                .ContinueWith(_ => client.Dispose(), CancellationToken.None, TaskContinuationOptions.None, TaskScheduler.Default)
                .Forget();
            throw SshFailures.Dial(name, endpoint, new TimeoutException(e.Message, e), settings.AnswerTimeout, redactor);
        }
        catch (Exception e)
        {
            connecting
                .ContinueWith(_ => client.Dispose(), CancellationToken.None, TaskContinuationOptions.None, TaskScheduler.Default)
                .Forget();
            connecting.Forget();
            if (e is OperationCanceledException && cancellationToken.IsCancellationRequested)
            {
                throw;
            }

            if (prepared.Refusal is null && _sha1.AllowAfter(e, prepared.Offer))
            {
                Log.AllowsSha1(logger, name);
                return await ConnectOnceAsync(name, endpoint, prepare, explain, redactor, cancellationToken);
            }

            if ((prepared.Refusal ?? explain(e, prepared.Notice)) is { } cause)
            {
                throw cause;
            }

            throw SshFailures.HungUpEarly(e)
                ? new HungUpException(prepared.Offer.Host, prepared.Offer.Port, e)
                : SshFailures.Dial(name, endpoint, e, settings.AnswerTimeout, redactor);
        }
    }

    private sealed class Prepared(SshClient client, ConnectionInfo offer)
    {
        public SshClient Client { get; } = client;

        /// <summary>The algorithms that the host is offered. The client discards them when it is disposed.</summary>
        public ConnectionInfo Offer { get; } = offer;

        /// <summary>Why the host key was rejected, or null.</summary>
        public HostException? Refusal { get; set; }

        /// <summary>The last text that the host sent during the login. Null before the login.</summary>
        public string? Notice { get; set; }
    }

    private sealed class HungUpException(string address, int port, Exception inner) : Exception(inner.Message, inner)
    {
        public string Address => address;

        public int Port => port;
    }

    private sealed class KeySeenException(string name, HostKey key) : HostException(name, "The host key was read.")
    {
        public HostKey Key { get; } = key;

        public override FailureKind Kind => FailureKind.Permanent;
    }
}

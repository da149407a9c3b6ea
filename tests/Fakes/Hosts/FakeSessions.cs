using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Tests.Fakes;

/// <summary>Hosts that respond as the test says. By default every command succeeds and prints nothing.</summary>
public class FakeSessions : IHostSessions
{
    private readonly Lock _gate = new();
    private int _open;
    private int _opened;

    /// <summary>Responds to a command on a host.</summary>
    public Func<Host, HostCommand, CancellationToken, Task<CommandResult>> Respond { get; set; } = (_, _, _) => Task.FromResult(Ok(""));

    /// <summary>Called before a connection to a host; may throw.</summary>
    public Action<Host> OnOpen { get; set; } = _ => { };

    /// <summary>True if the file had to be sent.</summary>
    public Func<Host, string, bool> OnUpload { get; set; } = (_, _) => true;

    /// <summary>Reports the progress of an upload, and ends with it.</summary>
    public Func<Host, IProgress<UploadProgress>?, Task> DuringUpload { get; set; } =
        (_, progress) =>
        {
            progress?.Report(new UploadProgress(1048576, 4 * 1048576));
            return Task.CompletedTask;
        };

    /// <summary>Opens a forward; by default the host is unreachable.</summary>
    public Func<Host, string, int, IPortForward> OnForward { get; set; } =
        (host, _, _) => throw new HostUnreachableException(host.Name, $"{host.Name} does not forward.");

    /// <summary>True if the host's SSH server allows forwarding.</summary>
    public Func<Host, bool> AllowsForwarding { get; set; } = _ => true;

    public Func<string, int, HostKey> OnReadKey { get; set; } = (_, _) => new HostKey("ssh-ed25519", "SHA256:shown");

    /// <summary>True if an SSH server responds at this address and port.</summary>
    public Func<string, int, bool> OnScan { get; set; } = (_, _) => false;

    public List<(string Host, HostCommand Command)> Ran { get; } = [];

    public List<(string Host, string RemotePath, string Sha256)> Uploads { get; } = [];

    /// <summary>Forwards that were opened, as "h1 10.0.0.11:6443".</summary>
    public List<string> Forwards { get; } = [];

    /// <summary>Logins with secrets that are not stored, as "ops@h1 password".</summary>
    public List<string> OneTimeLogins { get; } = [];

    /// <summary>How often the panel logged in to a host.</summary>
    public int Opened => Volatile.Read(ref _opened);

    /// <summary>Open sessions and forwards.</summary>
    public int Open => Volatile.Read(ref _open);

    public static CommandResult Ok(string output) => Result(0, output, "");

    public static CommandResult Result(int exitCode, string output, string error) =>
        new(exitCode, output, error) { RawOutput = System.Text.Encoding.UTF8.GetBytes(output) };

    public Task<IHostSession> OpenAsync(Host host, CancellationToken cancellationToken)
    {
        OnOpen(host);
        Interlocked.Increment(ref _opened);
        Interlocked.Increment(ref _open);
        return Task.FromResult<IHostSession>(new Session(this, host));
    }

    public Task<IHostSession> OpenAsync(Host host, Credential credential, CredentialSecrets secrets, CancellationToken cancellationToken)
    {
        lock (_gate)
        {
            OneTimeLogins.Add($"{host.User ?? credential.User}@{host.Name} {secrets.Password}");
        }

        return OpenAsync(host, cancellationToken);
    }

    public Task<HostKey> ReadHostKeyAsync(Host host, CancellationToken cancellationToken) =>
        Task.FromResult(OnReadKey(host.Address, host.Port));

    public Task<bool> IsSshServerAsync(string address, int port, CancellationToken cancellationToken) =>
        Task.FromResult(OnScan(address, port));

    private sealed class Session(FakeSessions sessions, Host host) : IHostSession
    {
        public Host Host => host;

        public Task<CommandResult> RunAsync(HostCommand command, CancellationToken cancellationToken)
        {
            lock (sessions._gate)
            {
                sessions.Ran.Add((host.Name, command));
            }

            return sessions.Respond(host, command, cancellationToken);
        }

        public async Task<bool> UploadAsync(
            string localPath,
            string remotePath,
            string sha256,
            IScriptFence fence,
            IProgress<UploadProgress>? progress,
            CancellationToken cancellationToken
        )
        {
            sessions.Uploads.Add((host.Name, remotePath, sha256));
            await sessions.DuringUpload(host, progress);
            return sessions.OnUpload(host, remotePath);
        }

        public Task<bool> AllowsForwardingAsync(CancellationToken cancellationToken) => Task.FromResult(sessions.AllowsForwarding(host));

        public Task<IPortForward> ForwardAsync(string address, int port, CancellationToken cancellationToken)
        {
            if (!sessions.AllowsForwarding(host))
            {
                throw new ForwardingForbiddenException(host.Name);
            }

            var forward = new Forward(sessions, sessions.OnForward(host, address, port));
            lock (sessions._gate)
            {
                sessions.Forwards.Add($"{host.Name} {address}:{port}");
            }

            Interlocked.Increment(ref sessions._open);
            return Task.FromResult<IPortForward>(forward);
        }

        public ValueTask DisposeAsync()
        {
            Interlocked.Decrement(ref sessions._open);
            return ValueTask.CompletedTask;
        }
    }

    private sealed class Forward(FakeSessions sessions, IPortForward inner) : IPortForward
    {
        public int LocalPort => inner.LocalPort;

        public ValueTask DisposeAsync()
        {
            Interlocked.Decrement(ref sessions._open);
            return inner.DisposeAsync();
        }
    }
}

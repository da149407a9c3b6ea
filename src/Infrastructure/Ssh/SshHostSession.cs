using ClusterPanel.Core;
using ClusterPanel.Core.Hosts;
using Microsoft.Extensions.Logging;

namespace ClusterPanel.Infrastructure.Ssh;

/// <inheritdoc cref="IHostSession"/>
internal sealed class SshHostSession(Host host, SshLink link, SshSettings settings, TimeProvider time, ILogger logger, Action onDispose)
    : IHostSession
{
    private readonly RootCommand _root = new(link, time);
    private int _disposed;

    public Host Host => host;

    public IReadOnlyList<string> OldAlgorithms => link.OldAlgorithms;

    public Task<CommandResult> RunAsync(HostCommand command, CancellationToken cancellationToken)
    {
        ThrowIfDisposed();
        return _root.RunAsync(command, null, cancellationToken);
    }

    public Task<bool> UploadAsync(
        string localPath,
        string remotePath,
        string sha256,
        IScriptFence fence,
        IProgress<UploadProgress>? progress,
        CancellationToken cancellationToken
    )
    {
        ThrowIfDisposed();
        return new SshUpload(_root, link.Login.HostName, fence, settings.UploadStall, time, logger).RunAsync(
            localPath,
            remotePath,
            sha256,
            progress,
            cancellationToken
        );
    }

    public async Task<bool> AllowsForwardingAsync(CancellationToken cancellationToken)
    {
        ThrowIfDisposed();
        using var lease = await link.LendAsync(cancellationToken);
        try
        {
            return await lease.Connection.Forwarding.IsAllowedAsync(cancellationToken);
        }
        catch (Exception e) when (SshFailures.IsLink(e) || e is TimeoutException)
        {
            throw Lost(lease, SshMessages.WhileCheckingForwarding);
        }
    }

    public async Task<IPortForward> ForwardAsync(string address, int port, CancellationToken cancellationToken)
    {
        ThrowIfDisposed();
        var lease = await link.LendAsync(cancellationToken);
        try
        {
            var forwarding = lease.Connection.Forwarding;
            return await forwarding.IsAllowedAsync(cancellationToken)
                ? new SshPortForward(lease, await forwarding.StartAsync(address, port, cancellationToken))
                : throw new ForwardingForbiddenException(host.Name);
        }
        catch (Exception e)
        {
            lease.Dispose();
            if (SshFailures.IsLink(e) || e is TimeoutException)
            {
                throw Lost(lease, SshMessages.WhileOpeningTunnel(address, port));
            }

            throw;
        }
    }

    private HostUnreachableException Lost(SshLease lease, Message when)
    {
        lease.Connection.Retire();
        return new HostUnreachableException(host.Name, SshMessages.ConnectionLost(host.Name, when));
    }

    // Work on another host may have closed this session just before its use. A retry opens a new one.
    private void ThrowIfDisposed()
    {
        if (_disposed != 0)
        {
            throw new HostUnreachableException(host.Name, SshMessages.ConnectionClosed(host.Name));
        }
    }

    public ValueTask DisposeAsync()
    {
        if (Interlocked.Exchange(ref _disposed, 1) == 0)
        {
            onDispose();
        }

        return ValueTask.CompletedTask;
    }
}

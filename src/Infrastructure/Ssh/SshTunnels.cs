using System.Net;
using System.Net.Sockets;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Infrastructure.Ssh;

/// <summary>Connects to hosts behind a bastion, through a local port that the bastion forwards to the host's SSH server.</summary>
internal static class SshTunnels
{
    private static readonly TimeSpan GreetingTimeout = TimeSpan.FromSeconds(10);

    /// <summary>Opens a connection, through the host's bastion if it has one.</summary>
    public static async Task<SshConnection> DialAsync(this SshDialer dialer, SshLogin login, CancellationToken cancellationToken)
    {
        if (login.Tunnel is null)
        {
            return await dialer.DialDirectAsync(login, cancellationToken);
        }

        // Each connection has a tunnel of its own, because the bastion's connection may be lost.
        var tunnel = await login.Tunnel(cancellationToken);
        try
        {
            var connection = await ThroughAsync(
                tunnel,
                login.HostName,
                login.Endpoint,
                port => dialer.DialDirectAsync(login.At(port), cancellationToken),
                cancellationToken
            );
            connection.Lost.Register(() => tunnel.DisposeAsync().AsTask().Forget());
            return connection;
        }
        catch
        {
            await tunnel.DisposeAsync();
            throw;
        }
    }

    /// <summary>Connects through a tunnel, and explains failures.</summary>
    /// <param name="tunnel">The tunnel. The caller disposes of it.</param>
    /// <param name="name">Name of the host at its end.</param>
    /// <param name="endpoint">Address of that host.</param>
    /// <param name="connect">Connects to a port on the loopback interface.</param>
    public static async Task<T> ThroughAsync<T>(
        IPortForward tunnel,
        string name,
        string endpoint,
        Func<int, Task<T>> connect,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return await connect(tunnel.LocalPort);
        }
        catch (HostUnreachableException e)
        {
            // The local port accepts connections even if the bastion cannot reach the host.
            throw await GreetsAsync(tunnel.LocalPort, cancellationToken)
                ? new HostUnreachableException(name, SshMessages.FailedBehindBastion(e.Reason), responded: !e.MayBeOff)
                : new HostUnreachableException(name, SshMessages.BastionCannotConnect(name, endpoint));
        }
    }

    private static async Task<bool> GreetsAsync(int port, CancellationToken cancellationToken)
    {
        using var cancellation = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        cancellation.CancelAfter(GreetingTimeout);
        try
        {
            using var client = new TcpClient();
            await client.ConnectAsync(IPAddress.Loopback, port, cancellation.Token);
            return await client.GetStream().ReadAsync(new byte[1], cancellation.Token) > 0;
        }
        catch (Exception e)
            when (e is SocketException or IOException || (e is OperationCanceledException && !cancellationToken.IsCancellationRequested))
        {
            return false;
        }
    }
}

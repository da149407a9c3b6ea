using System.Net;
using System.Net.Sockets;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Infrastructure.Tests.Ssh;

[Collection(SshTests.Name)]
public sealed class SshForwardTests(SshLab lab)
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Forward_Port_TransfersInBothDirectionsUntilDisposed()
    {
        lab.Require();
        using var target = new TcpListener(IPAddress.Loopback, 0);
        target.Start();
        using var sessions = lab.Sessions();
        await using var session = await sessions.OpenAsync(lab.Root(), Token);
        int port;
        await using (var forward = await session.ForwardAsync("127.0.0.1", ((IPEndPoint)target.LocalEndpoint).Port, Token))
        {
            port = forward.LocalPort;
            using var near = new TcpClient();
            await near.ConnectAsync(IPAddress.Loopback, port, Token);
            using var far = await target.AcceptTcpClientAsync(Token);
            await near.GetStream().WriteAsync("there"u8.ToArray(), Token);
            await far.GetStream().WriteAsync("back"u8.ToArray(), Token);
            var buffer = new byte[5];
            await far.GetStream().ReadExactlyAsync(buffer, Token);
            Assert.Equal("there"u8.ToArray(), buffer);
            await near.GetStream().ReadExactlyAsync(buffer.AsMemory(0, 4), Token);
            Assert.Equal("back"u8.ToArray(), buffer[..4]);
        }

        await RefusedAsync(port).WaitAsync(TimeSpan.FromMinutes(1), Token);
        Assert.True((await session.RunAsync(SshLab.Script("true"), Token)).Succeeded);
    }

    // As for the hosts behind a bastion. By itself, the pool would add two threads a second.
    [Fact]
    public async Task Forward_MoreConnectionsThanThePoolHasThreads_AllArrive()
    {
        lab.Require();
        using var target = new TcpListener(IPAddress.Loopback, 0);
        target.Start();
        using var sessions = lab.Sessions();
        await using var session = await sessions.OpenAsync(lab.Root(), Token);
        using var limit = new CancellationTokenSource(TimeSpan.FromSeconds(40));
        List<(IPortForward Forward, TcpClient Near, TcpClient Far)> open = [];
        try
        {
            while (open.Count < 300)
            {
                var forward = await session.ForwardAsync("127.0.0.1", ((IPEndPoint)target.LocalEndpoint).Port, limit.Token);
                open.Add((forward, new TcpClient("127.0.0.1", forward.LocalPort), await target.AcceptTcpClientAsync(limit.Token)));
            }

            await open[0].Near.GetStream().WriteAsync("a"u8.ToArray(), limit.Token);
            Assert.Equal(1, await open[0].Far.GetStream().ReadAsync(new byte[2], limit.Token));
        }
        finally
        {
            foreach (var (forward, near, far) in open)
            {
                near.Dispose();
                far.Dispose();
                await forward.DisposeAsync();
            }
        }
    }

    [Fact]
    public async Task Forward_NobodyListensThere_ClosesTheConnection()
    {
        lab.Require();
        using var target = new TcpListener(IPAddress.Loopback, 0);
        target.Start();
        var port = ((IPEndPoint)target.LocalEndpoint).Port;
        target.Stop();
        using var sessions = lab.Sessions();
        await using var session = await sessions.OpenAsync(lab.Root(), Token);
        await using var forward = await session.ForwardAsync("127.0.0.1", port, Token);
        using var near = new TcpClient();
        await near.ConnectAsync(IPAddress.Loopback, forward.LocalPort, Token);

        var read = 0;
        try
        {
            read = await near.GetStream().ReadAsync(new byte[1], Token);
        }
        catch (IOException)
        {
            // A reset means the same as an end.
        }

        Assert.Equal(0, read);
    }

    [Theory]
    [InlineData("AllowTcpForwarding no", false)]
    [InlineData("AllowTcpForwarding remote", false)]
    [InlineData("DisableForwarding yes", false)]
    [InlineData("PermitOpen none", false)]
    [InlineData("PermitOpen 127.0.0.1:6443", false)]
    [InlineData("AllowTcpForwarding local", true)]
    [InlineData("PermitOpen any", true)]
    public async Task AllowsForwarding_SettingOfTheServer_IsDetected(string setting, bool expected)
    {
        lab.Require();
        using var server = await lab.StartServerAsync(setting);
        using var sessions = lab.Sessions();
        await using var session = await sessions.OpenAsync(server.Host(lab.RootByKey(), lab.HostKey()), Token);

        Assert.Equal(expected, await session.AllowsForwardingAsync(Token));
        Assert.True((await session.RunAsync(SshLab.Script("true"), Token)).Succeeded);
    }

    [Fact]
    public async Task AllowsForwarding_KeyIsRestricted_IsFalse()
    {
        lab.Require();
        var keys = SshLab.NewDirectory();
        await File.WriteAllTextAsync(
            $"{keys}/authorized",
            "restrict " + await File.ReadAllTextAsync($"{lab.Keys}/client.pub", Token),
            Token
        );
        using var server = await lab.StartServerAsync($"AuthorizedKeysFile {keys}/authorized");
        using var sessions = lab.Sessions();
        await using var session = await sessions.OpenAsync(server.Host(lab.RootByKey(), lab.HostKey()), Token);

        Assert.False(await session.AllowsForwardingAsync(Token));
        Directory.Delete(keys, true);
    }

    [Fact]
    public async Task Forward_ServerForbidsIt_SaysSo()
    {
        lab.Require();
        using var server = await lab.StartServerAsync("AllowTcpForwarding no");
        using var sessions = lab.Sessions();
        await using var session = await sessions.OpenAsync(server.Host(lab.RootByKey(), lab.HostKey()), Token);

        var e = await Assert.ThrowsAsync<ForwardingForbiddenException>(() => session.ForwardAsync("127.0.0.1", 6443, Token));

        Assert.Contains("The SSH server of tested forbids forwarding", e.Message, StringComparison.Ordinal);
    }

    // Closing is asynchronous: connect until it is refused. A client that connects while the listener closes is disconnected.
    private static async Task RefusedAsync(int port)
    {
        while (true)
        {
            try
            {
                using var client = new TcpClient();
                await client.ConnectAsync(IPAddress.Loopback, port, Token);
            }
            catch (SocketException e) when (e.SocketErrorCode == SocketError.ConnectionRefused)
            {
                return;
            }
            catch (SocketException e) when (e.SocketErrorCode == SocketError.ConnectionReset) { }

            await Task.Delay(10, Token);
        }
    }
}

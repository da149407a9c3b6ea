using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Infrastructure.Ssh;

namespace ClusterPanel.Infrastructure.Tests.Ssh;

/// <summary>Hosts that hang up, refuse new connections or run another program, before any login.</summary>
[Collection(SshTests.Name)]
public sealed class SshGreetingTests(SshLab lab)
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Open_ServerSendsItsGreetingSlowly_TimesOut()
    {
        lab.Require();
        using var slow = new TcpListener(IPAddress.Loopback, 0);
        slow.Start();
        var host = lab.Root();
        host.Port = ((IPEndPoint)slow.LocalEndpoint).Port;
        // On a busy machine, a shorter time can pass before the connection is made.
        using var sessions = lab.Sessions(new SshSettings { AnswerTimeout = TimeSpan.FromSeconds(2) });
        var left = Task.Run(
            async () =>
            {
                using var client = await slow.AcceptTcpClientAsync(Token);
                try
                {
                    while (true)
                    {
                        await client.GetStream().WriteAsync("x"u8.ToArray(), Token);
                        await Task.Delay(50, Token);
                    }
                }
                catch (IOException) { }
            },
            Token
        );

        var e = await Assert.ThrowsAsync<HostUnreachableException>(() =>
            sessions.OpenAsync(host, Token).WaitAsync(TimeSpan.FromMinutes(1), Token)
        );

        Assert.Contains("did not respond", e.Message, StringComparison.Ordinal);
        Assert.True(e.MayBeOff);
        // The server stops only when the panel has closed the connection.
        await left.WaitAsync(TimeSpan.FromMinutes(1), Token);
    }

    [Fact]
    public async Task Open_AnotherProgramListens_SaysSo()
    {
        lab.Require();
        using var other = new TcpListener(IPAddress.Loopback, 0);
        other.Start();
        var host = lab.Root();
        host.Port = ((IPEndPoint)other.LocalEndpoint).Port;
        using var sessions = lab.Sessions();
        _ = Task.Run(
            async () =>
            {
                while (true)
                {
                    using var client = await other.AcceptTcpClientAsync(Token);
                    _ = await client.GetStream().ReadAsync(new byte[100], Token);
                    await client.GetStream().WriteAsync("HTTP/1.1 400 Bad Request\r\nConnection: close\r\n\r\n"u8.ToArray(), Token);
                }
            },
            Token
        );

        var e = await Assert.ThrowsAsync<HostUnreachableException>(() => sessions.OpenAsync(host, Token));

        Assert.Equal($"The service at {host.Endpoint} is not an SSH server. Check the port of tested.", e.Message);
        Assert.False(e.MayBeOff);
    }

    [Theory]
    [InlineData("Exceeded MaxStartups", 0.0)]
    [InlineData("Not allowed at this time", 1.5)]
    public async Task Open_ServerIsBusy_RetriesWithAPause(string line, double pause)
    {
        lab.Require();
        await using var proxy = new CuttableProxy(lab.Server.Port);
        proxy.Refuse(3, line);
        var host = lab.Root();
        host.Port = proxy.Port;
        using var sessions = lab.Sessions(new SshSettings { PenaltyPause = TimeSpan.FromSeconds(1.5) });
        var watch = Stopwatch.StartNew();

        await using var session = await sessions.OpenAsync(host, Token);

        // Two logins and the panel's question were refused.
        Assert.Equal(4, proxy.Connections);
        Assert.True(watch.Elapsed >= TimeSpan.FromSeconds(pause), $"took {watch.Elapsed}");
    }

    [Theory]
    [InlineData("Exceeded MaxStartups")]
    [InlineData("Not allowed at this time")]
    public async Task Open_ServerStaysBusy_QuotesIt(string line)
    {
        lab.Require();
        await using var proxy = new CuttableProxy(lab.Server.Port);
        proxy.Refuse(2, line);
        var host = lab.Root();
        host.Port = proxy.Port;
        using var sessions = lab.Sessions(new SshSettings { DialRetries = 0 });

        var e = await Assert.ThrowsAsync<HostUnreachableException>(() => sessions.OpenAsync(host, Token));

        Assert.Contains($"accepts no new connections at the moment (\"{line}\")", e.Message, StringComparison.Ordinal);
        Assert.False(e.MayBeOff);
    }

    [Fact]
    public async Task IsSshServer_ServerSilentProgramAndNone_IsTrueForTheServerOnly()
    {
        lab.Require();
        using var silent = new TcpListener(IPAddress.Loopback, 0);
        silent.Start();
        var port = ((IPEndPoint)silent.LocalEndpoint).Port;
        using var patient = lab.Sessions(new SshSettings { ScanTimeout = TimeSpan.FromSeconds(20) });
        using var hurried = lab.Sessions(new SshSettings { ScanTimeout = TimeSpan.FromMilliseconds(200) });

        Assert.True(await patient.IsSshServerAsync("127.0.0.1", lab.Server.Port, Token));
        Assert.False(await hurried.IsSshServerAsync("127.0.0.1", port, Token));
        silent.Stop();
        Assert.False(await patient.IsSshServerAsync("127.0.0.1", port, Token));
    }

    [Fact]
    public async Task Open_ServerDisconnectsBeforeItsGreeting_Retries()
    {
        lab.Require();
        await using var proxy = new CuttableProxy(lab.Server.Port);
        proxy.CutAfter(0);
        var host = lab.Root();
        host.Port = proxy.Port;
        using var sessions = lab.Sessions();

        await using var session = await sessions.OpenAsync(host, Token);

        Assert.Equal(2, proxy.Connections);
    }
}

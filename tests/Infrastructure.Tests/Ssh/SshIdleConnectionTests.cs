using System.Net.Sockets;
using ClusterPanel.Infrastructure.Ssh;
using Microsoft.Extensions.Time.Testing;

namespace ClusterPanel.Infrastructure.Tests.Ssh;

/// <summary>Connections that stay open between their uses.</summary>
[Collection(SshTests.Name)]
public sealed class SshIdleConnectionTests(SshLab lab)
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Run_AfterAPause_OpensOnlyItsOwnSession()
    {
        lab.Require();
        var time = new FakeTimeProvider();
        using var server = await lab.StartServerAsync();
        using var sessions = lab.Sessions(time: time);
        var host = server.Host(lab.RootByKey(), lab.HostKey());
        await using var kept = await sessions.OpenAsync(host, Token);
        time.Advance(TimeSpan.FromMinutes(2));

        await using var session = await sessions.ConnectAsync(host, Token);
        await session.RunAsync(SshLab.Script("true"), Token);

        await session.DisposeAsync();
        sessions.Dispose();
        await Eventually.TrueAsync(server.HasDisconnected);
        await server.AssertLoggedAsync("Starting session", 2);
    }

    // The first command has less time than it takes to notice the loss.
    [Theory]
    [InlineData(5)]
    [InlineData(30)]
    public async Task Run_ConnectionDied_ConnectsAgain(int seconds)
    {
        lab.Require();
        await using var proxy = new CuttableProxy(lab.Server.Port);
        var time = new SkippingTime();
        using var sessions = lab.Sessions(new SshSettings { AnswerTimeout = TimeSpan.FromSeconds(6) }, time);
        var host = lab.Root();
        host.Port = proxy.Port;
        await using var session = await sessions.OpenAsync(host, Token);
        proxy.Drop();
        time.SkippedSeconds = 60;

        Assert.Equal("again\n", (await session.RunAsync(SshLab.Script("echo again", TimeSpan.FromSeconds(seconds)), Token)).Output);
        Assert.Equal(2, proxy.Connections);
    }

    // Without responses, sshd disconnects after three requests.
    [Theory]
    [InlineData(false, "send packet: type 80")]
    [InlineData(true, "request keepalive@openssh.com")]
    public async Task Session_ServerAsksWhetherTheClientIsAlive_Responds(bool forwards, string request)
    {
        lab.Require();
        using var server = await lab.StartServerAsync("ClientAliveInterval 1", "ClientAliveCountMax 2", "LogLevel DEBUG3");
        using var sessions = lab.Sessions(new SshSettings { KeepAlive = TimeSpan.FromMinutes(1) });
        await using var session = await sessions.OpenAsync(server.Host(lab.RootByKey(), lab.HostKey()), Token);
        await using var forward = forwards ? await session.ForwardAsync("127.0.0.1", lab.Server.Port, Token) : null;
        using var client = forward is null ? null : new TcpClient("127.0.0.1", forward.LocalPort);

        await Eventually.TrueAsync(() => server.Log.AsSpan().Count(request) >= 5, request);

        Assert.Equal("1\n", (await session.RunAsync(SshLab.Script("echo 1"), Token)).Output);
        await server.AssertLoggedAsync("Accepted publickey");
    }

    // Its timers are real, like those of SSH.NET.
    private sealed class SkippingTime : TimeProvider
    {
        public int SkippedSeconds { get; set; }

        public override long GetTimestamp() => base.GetTimestamp() + (SkippedSeconds * TimestampFrequency);
    }
}

using System.IO.Compression;
using System.Net;
using System.Net.Sockets;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Pki;
using ClusterPanel.Infrastructure.Clusters;

namespace ClusterPanel.Infrastructure.Tests.Clusters;

/// <summary>Through which master the panel reaches the API server, how often, and why it does not.</summary>
public sealed class ClusterApiConnectionTests : IDisposable
{
    private readonly ClusterApiBench _bench = new();

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public void Dispose() => _bench.Dispose();

    [Fact]
    public async Task ReadLabels_SeveralCallersWait_ShareOneRead()
    {
        await using var stalled = await _bench.StartAsync("m1");
        stalled.Nodes = null;
        await using var second = await _bench.StartAsync("m2");
        await using var reader = _bench.Reader();
        using var gone = new CancellationTokenSource();

        var begun = reader.ReadLabelsAsync(_bench.Cluster, Token);
        await Eventually.TrueAsync(() => stalled.Requests > 0);

        var canceled = reader.ReadLabelsAsync(_bench.Cluster, gone.Token);
        var waiting = new[] { reader.ReadLabelsAsync(_bench.Cluster, Token), reader.ReadLabelsAsync(_bench.Cluster, Token) };
        await gone.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => canceled);
        _bench.Time.Advance(TimeSpan.FromSeconds(5));

        // Those who waited get what was read after their request.
        Assert.NotSame(await begun, await waiting[0]);
        Assert.Same(await waiting[0], await waiting[1]);
        Assert.Equal(2, second.Requests);
    }

    [Fact]
    public async Task Read_ResponseWithoutEnd_UsesTheNextMaster()
    {
        await using var flood = await _bench.StartAsync("m1");
        flood.Nodes = new string(' ', BoundedAnswer.Longest + 1);
        await using var second = await _bench.StartAsync("m2");
        await using var reader = _bench.Reader();

        Assert.Equal("m2", (await reader.ReadAsync(_bench.Cluster, Token)).Through);
    }

    [Fact]
    public async Task Read_Again_UsesTheSameMasterForAMinute()
    {
        await using var server = await _bench.StartAsync("m1");
        await using var reader = _bench.Reader();

        await reader.ReadAsync(_bench.Cluster, Token);
        _bench.Time.Advance(TimeSpan.FromSeconds(50));
        await reader.ReadAsync(_bench.Cluster, Token);
        _bench.Time.Advance(TimeSpan.FromSeconds(50));
        await reader.ReadAsync(_bench.Cluster, Token);
        Assert.Equal((1, 2, 3), (_bench.Sessions.Opened, _bench.Sessions.Open, server.Requests));

        _bench.Time.Advance(ClusterApi.IdleTimeout);
        await Eventually.TrueAsync(() => _bench.Sessions.Open == 0);
    }

    [Fact]
    public async Task Read_KubeconfigIsReplaced_IsVerifiedOnceAndUsesTheNewOne()
    {
        await using var server = await _bench.StartAsync("m1");
        await using var reader = _bench.Reader();

        await reader.ReadAsync(_bench.Cluster, Token);
        await reader.ReadAsync(_bench.Cluster, Token);
        Assert.Equal((1, 1), (_bench.Clusters.KubeconfigsOpened, _bench.Sessions.Opened));

        _bench.Clusters.Kubeconfigs[_bench.Cluster.Id] = AdminKubeconfig.Read(_bench.Authority.Kubeconfig());
        await reader.ReadAsync(_bench.Cluster, Token);
        await reader.ReadAsync(_bench.Cluster, Token);
        Assert.Equal((2, 2), (_bench.Clusters.KubeconfigsOpened, _bench.Sessions.Opened));
    }

    [Fact]
    public async Task Read_FirstMasterIsDown_UsesTheNext()
    {
        await using var server = await _bench.StartAsync("m2");
        await using var reader = _bench.Reader();

        Assert.Equal("m2", (await reader.ReadAsync(_bench.Cluster, Token)).Through);
        Assert.Equal("m2", (await reader.ReadAsync(_bench.Cluster, Token)).Through);
        Assert.Equal(1, _bench.Sessions.Opened);
    }

    [Fact]
    public async Task Read_MasterFailsMeanwhile_UsesAnother()
    {
        await using var second = await _bench.StartAsync("m2");
        await using var reader = _bench.Reader();
        await using (await _bench.StartAsync("m1"))
        {
            Assert.Equal("m1", (await reader.ReadAsync(_bench.Cluster, Token)).Through);
        }

        Assert.Equal("m2", (await reader.ReadAsync(_bench.Cluster, Token)).Through);
        Assert.Equal(2, _bench.Sessions.Open);
    }

    [Fact]
    public async Task Read_NoMasterResponds_HasTheReasonOfEach()
    {
        await using var refusing = await _bench.StartAsync("m1");
        (refusing.Status, refusing.Nodes) = (401, "{}");
        using var free = new TcpListener(IPAddress.Loopback, 0);
        free.Start();
        _bench.Ports["m2"] = ((IPEndPoint)free.LocalEndpoint).Port;
        free.Stop();
        await using var reader = _bench.Reader();

        var e = await Assert.ThrowsAsync<HostUnreachableException>(() => reader.ReadAsync(_bench.Cluster, Token));

        Assert.Equal(
            "No master of cluster c1 responds. m1: its API server rejects the stored kubeconfig. "
                + "m2: its API server does not accept connections. "
                + "m3: m3 refused the connection.",
            e.Message
        );
        Assert.Equal(0, _bench.Sessions.Open);
    }

    [Fact]
    public async Task Read_ApiServerDoesNotRespond_TimesOut()
    {
        await using var stalled = await _bench.StartAsync("m1");
        stalled.Nodes = null;
        await using var second = await _bench.StartAsync("m2");
        await using var reader = _bench.Reader();

        var reading = reader.ReadAsync(_bench.Cluster, Token);
        await Eventually.TrueAsync(() => stalled.Requests > 0);

        _bench.Time.Advance(TimeSpan.FromSeconds(5));

        Assert.Equal("m2", (await reading).Through);
    }

    [Theory]
    [InlineData(false, "other.cluster.local")]
    [InlineData(true, ClusterApiBench.ServerName)]
    public async Task Read_CertificateOfAnotherCa_IsRefused(bool otherAuthority, string name)
    {
        using var other = new TestAuthority();
        await using var server = await FakeApiServer.StartAsync(otherAuthority ? other : _bench.Authority, name, Token);
        _bench.Ports["m1"] = server.Port;
        await using var reader = _bench.Reader();

        var e = await Assert.ThrowsAsync<HostUnreachableException>(() => reader.ReadAsync(_bench.Cluster, Token));

        Assert.Contains("m1: its API server presents a certificate that is not this cluster's.", e.Message, StringComparison.Ordinal);
        Assert.Equal(0, server.Requests);
    }

    [Fact]
    public async Task Read_MasterForbidsForwarding_ReadsWhatCurlPrintsThere()
    {
        using var response = new MemoryStream();
        await using (var gzip = new GZipStream(response, CompressionMode.Compress, leaveOpen: true))
        {
            await gzip.WriteAsync("""{"items":[{"metadata":{"name":"w1"}}]}"""u8.ToArray(), Token);
        }

        await response.WriteAsync("200"u8.ToArray(), Token);
        _bench.Respond(FakeSessions.Ok("") with { RawOutput = response.ToArray() });
        await using var reader = _bench.Reader();

        var state = await reader.ReadAsync(_bench.Cluster, Token);

        Assert.Equal(("m1", "w1"), (state.Through, Assert.Single(state.Nodes).Name));
    }

    [Theory]
    [InlineData(0, "401", "its API server rejects the stored kubeconfig.")]
    [InlineData(0, "?", "The API server's response of m1 cannot be read: ")]
    [InlineData(7, "000", "its API server does not accept connections.")]
    [InlineData(28, "000", "its API server did not respond within 5 seconds.")]
    [InlineData(60, "000", "its API server presents a certificate that is not this cluster's.")]
    [InlineData(127, "", "its API server cannot be queried with curl: sh: curl: not found")]
    public async Task Read_CurlFailsOnTheMaster_HasTheReason(int exitCode, string output, string expected)
    {
        _bench.Respond(FakeSessions.Result(exitCode, output, "sh: curl: not found\n"));
        await using var reader = _bench.Reader();

        var e = await Assert.ThrowsAsync<HostUnreachableException>(() => reader.ReadAsync(_bench.Cluster, Token));

        Assert.Contains($"m1: {expected}", e.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Read_NoKubeconfigYet_SaysSo()
    {
        _bench.Clusters.Kubeconfigs.Clear();
        await using var reader = _bench.Reader();

        var e = await Assert.ThrowsAsync<HostUnreachableException>(() => reader.ReadAsync(_bench.Cluster, Token));

        Assert.Contains("no API server yet", e.Message, StringComparison.Ordinal);
    }
}

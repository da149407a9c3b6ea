using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Tests.Steps;

public sealed class UseOwnApiServerTests
{
    private static readonly CommandResult Still = FakeSessions.Result(1, "still connected: 1 10.0.0.11:6443;\n", "");
    private readonly StepBench _bench = new StepBench("own-api-server", "h2").On("h2", "api-ready", "");

    [Fact]
    public void RunAsync_ClientsUseAnotherMaster_ClosesTheirConnections()
    {
        _bench.On("h2", "connections", Still, FakeSessions.Ok("")).Run();

        Assert.Equal(["h2 point-here"], _bench.Changes);
    }

    [Fact]
    public void RunAsync_KernelCannotCloseConnections_RestartsTheClients()
    {
        _bench.On("h2", "connections", Still, Still, FakeSessions.Ok("")).Run();

        Assert.Equal(["h2 point-here", "h2 restart-kube-proxy"], _bench.Changes);
    }

    [Fact]
    public void RunAsync_ClientsUseTheOwnApi_ChangesNothing()
    {
        _bench.On("h2", "connections", "").Run();

        Assert.Equal(["h2 connections"], _bench.Did);
    }

    [Fact]
    public void RunAsync_OwnApiIsNotReady_LeavesTheClientsWhereTheyAre()
    {
        var e = _bench.On("h2", "connections", Still).On("h2", "api-ready", FakeSessions.Result(1, "/readyz returns 500\n", "")).RunFails();

        Assert.StartsWith("/readyz returns 500. ", Assert.Single(e.LastLines), StringComparison.Ordinal);
        Assert.Empty(_bench.Changes);
    }

    [Fact]
    public void RunAsync_EtcdIsSlowWhileTheNextMasterJoins_RestartsKubeProxyAgain()
    {
        _bench
            .On("h2", "connections", Still, Still, FakeSessions.Ok(""))
            .On(
                "h2",
                "restart-kube-proxy",
                FakeSessions.Result(1, "", "Error from server: etcdserver: request timed out\n"),
                FakeSessions.Ok("pod \"kube-proxy-abcde\" deleted\n")
            )
            .Run();

        Assert.Equal(["h2 point-here", "h2 restart-kube-proxy", "h2 restart-kube-proxy"], _bench.Changes);
    }

    [Fact]
    public void RunAsync_KubeProxyUsesTheOldAddress_RestartsItAgain()
    {
        _bench.On("h2", "connections", [.. Enumerable.Repeat(Still, 65), FakeSessions.Ok("")]).Run();

        Assert.Equal(["h2 point-here", "h2 restart-kube-proxy", "h2 restart-kube-proxy"], _bench.Changes);
    }
}

namespace ClusterPanel.Core.Tests.Steps;

public sealed class MoveDnsPodsTests
{
    private readonly StepBench _bench = new StepBench("move-dns-pods", "h1").On("h2", "api-ready", "");

    [Fact]
    public void RunAsync_MasterWithADnsPod_IsCordonedOnlyMeanwhile()
    {
        _bench.On("h2", "dns-pods", "pod/coredns-1\n").Run();

        Assert.Equal(["h2 cordon", "h2 uncordon"], _bench.Changes);
    }

    // The panel may have stopped before it could uncordon the master.
    [Fact]
    public void RunAsync_MasterWithoutDnsPods_IsOnlyUncordoned()
    {
        _bench.On("h2", "dns-pods", "").Run();

        Assert.Equal(["h2 uncordon"], _bench.Changes);
    }
}

namespace ClusterPanel.Core.Tests.Steps;

public sealed class SetEtcdQuotaTests
{
    private const string Another = "its manifest has another quota\n",
        Old = "it runs with another quota\n",
        Right = "right\n";
    private readonly StepBench _bench = new("etcd-quota", "h1");

    [Fact]
    public void RunAsync_AnotherQuota_IsSetAndVerified()
    {
        _bench.On("h1", "members", Etcdctl.Members("h1", "h2", "h3")).On("h1", "quota", Another, Old, Right).Run();

        Assert.Equal(["h1 set-quota"], _bench.Changes);
    }

    [Fact]
    public void RunAsync_SameQuota_ChangesNothing()
    {
        _bench.On("h1", "members", Etcdctl.Members("h1", "h2", "h3")).On("h1", "quota", Right).Run();

        Assert.Empty(_bench.Changes);
    }

    [Fact]
    public void RunAsync_AnotherMemberIsUnhealthy_DoesNotRestartEtcd()
    {
        var e = _bench
            .On("h1", "members", Etcdctl.Members("h1", "h2!", "h3"))
            .Takes("h1", "members", 2)
            .On("h1", "quota", Another)
            .RunFails();

        Assert.Contains("h2 unhealthy", e.Message, StringComparison.Ordinal);
        Assert.Empty(_bench.Changes);
    }
}

using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Tests.Steps;

namespace ClusterPanel.Core.Tests.Changes;

public sealed class ChangeEtcdQuotaPlannerTests
{
    private readonly ClusterChangeBench _bench = new();

    [Fact]
    public async Task PreviewAsync_QuotaOfAFullDatabase_DisarmsTheAlarmBeforeAnythingIsWritten()
    {
        _bench.Etcd = Etcdctl.Full("h1", "h2", "h3");

        var plan = await _bench.PlanAsync(new ChangeEtcdQuota(Samples.ClusterId, 4));

        Assert.Equal(4, plan.Spec.EtcdQuotaGiB);
        Assert.Equal(
            ["etcd-quota: h2 h3 h1", "disarm-etcd: h2", "etcd-quota-configuration: h2"],
            plan.Stages.Select(s => $"{s.Key}: {string.Join(' ', s.Hosts.Select(h => h.Member.HostName))}")
        );
    }

    [Fact]
    public async Task PreviewAsync_QuotaWhileAMemberIsUnreachable_IsRefused()
    {
        _bench.Etcd = Etcdctl.Members("h1", "h2", "h3!");

        Assert.Contains(
            "h3 is unhealthy",
            (await Assert.ThrowsAsync<ConflictException>(() => _bench.PreviewAsync(new ChangeEtcdQuota(Samples.ClusterId, 4)))).Message,
            StringComparison.Ordinal
        );
    }
}

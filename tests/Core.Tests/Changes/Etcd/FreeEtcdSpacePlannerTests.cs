using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Tests.Steps;

namespace ClusterPanel.Core.Tests.Changes;

public sealed class FreeEtcdSpacePlannerTests
{
    private readonly ClusterChangeBench _bench = new();

    [Fact]
    public async Task PreviewAsync_FreeSpaceInAFullDatabase_HandlesTheLeaderLastAndNeedsNoApi()
    {
        (_bench.Api.Running, _bench.Etcd) = (null, Etcdctl.Full("h1", "h2", "h3"));

        var plan = await _bench.PlanAsync(new FreeEtcdSpace(Samples.ClusterId));

        Assert.Equal(
            ["etcd-probes: h2 h3 h1", "compact-etcd: h2", "defragment-etcd: h2 h3 h1", "disarm-etcd: h2"],
            plan.Stages.Select(s => $"{s.Key}: {string.Join(' ', s.Hosts.Select(h => h.Member.HostName))}")
        );
        Assert.All(plan.Stages, s => Assert.Equal(1, s.Width));
    }

    [Fact]
    public async Task PreviewAsync_FreeSpaceWhileAMasterIsUnreachable_SkipsItAndSaysSo()
    {
        _bench.Etcd = Etcdctl.Members("h1", "h2", "h3!");

        var preview = await _bench.PreviewAsync(new FreeEtcdSpace(Samples.ClusterId));

        Assert.Equal("Free space in etcd on masters h1, h2 of cluster blue", preview.Plan.Title);
        Assert.Equal(["The etcd of master h3 does not work and is skipped. Free space again when it is back."], preview.Warnings);
        Assert.DoesNotContain(preview.Plan.Stages, s => s.Key == "etcd-probes");
    }

    // Before Kubernetes 1.25, kubelet restarts etcd on every master while the database is full.
    [Theory]
    [InlineData("h1 h2! h3!")]
    [InlineData("h1! h2! h3!")]
    public async Task PreviewAsync_FreeSpaceWhileKubeletRestartsEtcd_EndsTheRestartsFirst(string members)
    {
        _bench.Etcd = Etcdctl.Members(members.Split(' '));

        var plan = await _bench.PlanAsync(new FreeEtcdSpace(Samples.ClusterId));

        Assert.Equal(["etcd-probes", "compact-etcd", "defragment-etcd", "disarm-etcd"], plan.Stages.Select(s => s.Key));
        Assert.Equal(["h1", "h2", "h3"], plan.Stages[0].Hosts.Select(h => h.Member.HostName));
    }

    [Fact]
    public async Task PreviewAsync_FreeSpaceWithoutAQuorum_IsRefused()
    {
        _bench.Etcd = Etcdctl.Members("h1", "h2!", "h3!");
        _bench.Sessions.OnOpen = host =>
        {
            if (host.Name is "h2" or "h3")
            {
                throw new HostUnreachableException(host.Name, "no route");
            }
        };

        Assert.Contains(
            "1 of 3 members",
            (await Assert.ThrowsAsync<ConflictException>(() => _bench.PreviewAsync(new FreeEtcdSpace(Samples.ClusterId)))).Message,
            StringComparison.Ordinal
        );
    }
}

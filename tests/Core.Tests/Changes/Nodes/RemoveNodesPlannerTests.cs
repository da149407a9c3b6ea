using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Steps;
using ClusterPanel.Core.Tests.Steps;

namespace ClusterPanel.Core.Tests.Changes;

public sealed class RemoveNodesPlannerTests
{
    private readonly ClusterChangeBench _bench = new();

    [Theory]
    [InlineData(new int[0], new int[0], "workers")]
    [InlineData(new[] { 4, 6 }, new int[0], "workers")]
    [InlineData(new[] { 4 }, new[] { 2 }, "poweredOff")]
    public async Task PreviewAsync_NoHostOrAWrongOne_NamesTheField(int[] workers, int[] off, string field)
    {
        var change = new RemoveNodes(
            Samples.ClusterId,
            [],
            [.. workers.Select(Samples.HostId)],
            [.. off.Select(Samples.HostId)],
            new DrainOptions()
        );

        var e = await Assert.ThrowsAsync<InvalidInputException>(() => _bench.PreviewAsync(change));

        Assert.Equal(field, Assert.Single(e.Errors).Field);
    }

    [Fact]
    public async Task PreviewAsync_RemoveMasterAndDeadWorker_KeepsTheSafeOrder()
    {
        _bench.SwitchOff("h5");
        var change = new RemoveNodes(Samples.ClusterId, [Samples.HostId(1)], [Samples.HostId(5)], [Samples.HostId(5)], new DrainOptions());

        var plan = await _bench.PlanAsync(change);

        Assert.Equal("Remove master h1 and worker h5 from cluster blue", plan.Title);
        Assert.Equal(
            [
                "snapshot-etcd h1",
                "drain-node h1",
                "leave-load-balancer-lists h4",
                "remove-etcd-member h1",
                "delete-node h1 h5",
                "clean-host h1",
                "nodes-stay-away h1",
                "firewall-members-at-end h2 h3 h4",
                "spread-dns h2",
            ],
            plan.Stages.Select(s => $"{s.Key} {string.Join(' ', s.Hosts.Select(h => h.Member.HostName))}")
        );
        Assert.DoesNotContain(
            "10.0.0.11",
            plan.Stages[2].Hosts[0].Commands.Single(c => c.Key == "install").Script,
            StringComparison.Ordinal
        );
        Assert.Equal(["h2", "h3", "h4"], plan.Spec.Members.Select(m => m.HostName));
        Assert.Equal(["h5"], plan.Spec.NotCleaned.Select(m => m.HostName));
    }

    [Theory]
    [InlineData(
        true,
        "h5 is unreachable: no route Bring it back, or power it off and list it as powered off. "
            + "Its kubelet's certificate stays valid: while the host runs, so do its pods, and it would register again."
    )]
    [InlineData(
        false,
        "h5 is reachable, so it is not powered off. Do not list it as powered off, so that it is drained and cleaned, or power it off."
    )]
    public async Task PreviewAsync_PoweredOffDiffersFromTheHostsState_IsRefused(bool off, string message)
    {
        if (off)
        {
            _bench.SwitchOff("h5");
        }

        var e = await Assert.ThrowsAsync<InvalidInputException>(() =>
            _bench.PreviewAsync(
                new RemoveNodes(
                    Samples.ClusterId,
                    [],
                    [Samples.HostId(4), Samples.HostId(5)],
                    off ? [] : [Samples.HostId(5)],
                    new DrainOptions()
                )
            )
        );

        Assert.Equal([("poweredOff", message)], e.Errors.Select(f => (f.Field, f.Message)));
    }

    [Theory]
    [InlineData("h2", true)] // the upgrade of another master is incomplete
    [InlineData("h1", false)] // the upgrade may hang at the master that leaves
    public async Task PreviewAsync_RemoveAMasterWhileTheClusterIsUpgradedByHand_IsRefused(string older, bool refused)
    {
        _bench.UpgradeAllBut(older);

        var e = await Record.ExceptionAsync(() =>
            _bench.PreviewAsync(new RemoveNodes(Samples.ClusterId, [Samples.HostId(1)], [], [], new DrainOptions()))
        );

        Assert.Equal(refused ? ClusterChangeBench.IsBeingUpgraded : null, e?.Message);
    }

    // The upgrade cannot continue with it, and h2 still has the previous version.
    [Fact]
    public async Task PreviewAsync_RemoveAMasterThatWasLostDuringAnUpgrade_IsPossible()
    {
        _bench.UpgradeAllBut("h2");
        _bench.SwitchOff("h3");
        var change = new RemoveNodes(Samples.ClusterId, [Samples.HostId(3)], [], [Samples.HostId(3)], new DrainOptions());

        Assert.Equal(["h1", "h2", "h4", "h5"], (await _bench.PlanAsync(change)).Spec.Members.Select(m => m.HostName));
    }

    [Theory]
    [InlineData(1, 2, 3, "masters", "These are all masters, and a cluster needs at least one. To remove everything, reset the cluster.")]
    [InlineData(4, 1, 2, "masters", "h4 is a worker, not a master: choose it among the workers.")]
    public async Task PreviewAsync_RemoveUnsuitableMasters_NamesTheField(int first, int second, int third, string field, string message)
    {
        var change = new RemoveNodes(
            Samples.ClusterId,
            [Samples.HostId(first), Samples.HostId(second), Samples.HostId(third)],
            [],
            [],
            new DrainOptions()
        );

        var e = await Assert.ThrowsAsync<InvalidInputException>(() => _bench.PreviewAsync(change));

        Assert.Equal((field, message), (e.Errors[0].Field, e.Errors[0].Message));
    }

    [Fact]
    public async Task PreviewAsync_RemoveAMasterAsAWorker_NamesTheField()
    {
        var e = await Assert.ThrowsAsync<InvalidInputException>(() =>
            _bench.PreviewAsync(new RemoveNodes(Samples.ClusterId, [], [Samples.HostId(2)], [], new DrainOptions()))
        );

        Assert.Equal(
            "h2 is a master, not a worker: choose it among the masters.",
            Assert.Single(e.Errors, f => f.Field == "workers").Message
        );
    }

    [Fact]
    public async Task PreviewAsync_NumberOfMastersChanges_WarnsAboutARiskyOne()
    {
        var fewer = await _bench.PreviewAsync(new RemoveNodes(Samples.ClusterId, [Samples.HostId(1)], [], [], new DrainOptions()));
        var same = await _bench.PreviewAsync(new RemoveNodes(Samples.ClusterId, [], [Samples.HostId(4)], [], new DrainOptions()));

        Assert.Equal(["Two masters tolerate no loss, because etcd needs both. Add a third one."], fewer.Warnings);
        Assert.Empty(same.Warnings);
    }

    [Theory]
    [InlineData("h2!", "h3", "h1 cannot be removed. Without it 1 of 2 members would be healthy, but 2 are required.")]
    [InlineData(
        "h2!",
        "h3!",
        "h1 cannot be removed. etcd has lost its quorum: 1 of 3 members is healthy, but 2 are required to commit changes."
    )]
    public async Task PreviewAsync_RemovalWouldLoseTheQuorum_ShowsTheArithmetic(string second, string third, string message)
    {
        _bench.Etcd = Etcdctl.Members("h1", second, third);

        var remove = await Assert.ThrowsAsync<InvalidInputException>(() =>
            _bench.PreviewAsync(new RemoveNodes(Samples.ClusterId, [Samples.HostId(1)], [], [], new DrainOptions()))
        );
        var replace = await Assert.ThrowsAsync<InvalidInputException>(() =>
            _bench.PreviewAsync(new ReplaceMaster(Samples.ClusterId, Samples.HostId(1), Samples.HostId(6), false, new DrainOptions()))
        );

        Assert.Equal(("masters", message), (remove.Errors[0].Field, remove.Errors[0].Message));
        Assert.Equal(("name", message), (replace.Errors[0].Field, replace.Errors[0].Message));
    }

    [Fact]
    public async Task PreviewAsync_DeadMasterLeavesWithAnother_LeavesFirst()
    {
        _bench.Etcd = Etcdctl.Members("h1", "h2", "h3!");
        _bench.SwitchOff("h3");
        var change = new RemoveNodes(
            Samples.ClusterId,
            [Samples.HostId(1), Samples.HostId(3)],
            [],
            [Samples.HostId(3)],
            new DrainOptions()
        );

        var plan = await _bench.PlanAsync(change);

        Assert.Equal(["h3", "h1"], plan.Stages.Single(s => s.Key == "remove-etcd-member").Hosts.Select(h => h.Member.HostName));
    }

    [Fact]
    public async Task PreviewAsync_MasterLeavesAFullDatabase_SaysToFreeSpaceFirst()
    {
        _bench.Etcd = Etcdctl.Full("h1", "h2", "h3");

        var e = await Assert.ThrowsAsync<InvalidInputException>(() =>
            _bench.PreviewAsync(new RemoveNodes(Samples.ClusterId, [Samples.HostId(3)], [], [], new DrainOptions()))
        );

        Assert.Equal("masters", Assert.Single(e.Errors).Field);
        Assert.Contains(
            "3 of 3 members are healthy, and the cluster refuses writes. Free space in etcd first.",
            e.Message,
            StringComparison.Ordinal
        );
    }
}

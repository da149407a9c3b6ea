using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Steps;
using ClusterPanel.Core.Tests.Steps;

namespace ClusterPanel.Core.Tests.Changes;

public sealed class ReplaceMasterPlannerTests
{
    private readonly ClusterChangeBench _bench = new();

    [Fact]
    public async Task PreviewAsync_OnlyMasterHasTheNameOfTheNewOne_IsRefused()
    {
        _bench.Cluster.Spec = Samples.Spec(masters: 1, workers: 0);
        NameLikeTheNewHost("h1");
        var change = new ReplaceMaster(Samples.ClusterId, Samples.HostId(1), Samples.HostId(6), false, new DrainOptions());

        var e = await Assert.ThrowsAsync<InvalidInputException>(() => _bench.PreviewAsync(change));

        Assert.Equal(ChangesMessages.LastMasterReplaced, Assert.Single(e.Errors).Message);
    }

    [Theory]
    [InlineData("h1", "10.0.0.11 10.0.0.16", "10.0.0.16")]
    [InlineData("h1 h2 h3", "10.0.0.11 10.0.0.12 10.0.0.13 10.0.0.16", "10.0.0.12 10.0.0.13 10.0.0.16")]
    public async Task PreviewAsync_HealthyMaster_LeavesAfterWorkersListTheNewOne(string masters, string between, string after)
    {
        _bench.Cluster.Spec = Samples.Spec(masters: masters.Split(' ').Length, workers: 1);
        _bench.Etcd = Etcdctl.Members(masters.Split(' '));

        var plan = await _bench.PlanAsync(new ReplaceMaster(Samples.ClusterId, Samples.HostId(1), Samples.HostId(6), false, new()));

        Assert.Equal(["h1"], plan.LeavingAfterJoin().Select(m => m.HostName));
        var lists = plan
            .Stages.Where(s => s.Step == "load-balancer")
            .SelectMany(s => s.Hosts[0].Commands.Single(c => c.Key == "install").Script.Split('\n'))
            .Where(l => l.StartsWith("MASTERS=\"1", StringComparison.Ordinal));
        Assert.Equal([$"MASTERS=\"{between}\"", $"MASTERS=\"{after}\""], lists);
    }

    [Fact]
    public async Task PreviewAsync_EtcdOfTheMasterIsDown_ItLeavesFirst()
    {
        _bench.Etcd = Etcdctl.Members("h1", "h2!", "h3");

        var plan = await PlanAsync(isOff: false);

        Assert.Empty(plan.LeavingAfterJoin());
        Assert.Equal(ChangesMessages.UnhealthyMasterLeavesFirst(_bench.Cluster.Spec.Members[1]).English, plan.Warning?.English);
    }

    [Fact]
    public async Task PreviewAsync_AnotherMasterPreventsTheJoin_IsRefused()
    {
        _bench.Cluster.Spec = Samples.Spec(masters: 5, workers: 0);
        _bench.Etcd = Etcdctl.Members("h1", "h2", "h3", "h4", "h5!");

        var e = await Assert.ThrowsAsync<InvalidInputException>(() => PlanAsync(isOff: false));

        Assert.Equal(ChangesMessages.MasterNotAddable("").Code, Assert.Single(e.Errors).Message.Code);
    }

    [Fact]
    public async Task PreviewAsync_ReplaceADeadMaster_RemovesTheOldOneFirst()
    {
        _bench.SwitchOff("h2");
        var plan = await _bench.PlanAsync(
            new ReplaceMaster(Samples.ClusterId, Samples.HostId(2), Samples.HostId(6), true, new DrainOptions())
        );

        Assert.Equal("Replace master h2 of cluster blue with h6", plan.Title);
        Assert.Equal(
            ["leave-load-balancer-lists", "snapshot-etcd", "remove-etcd-member", "delete-node", "claim-host"],
            plan.Stages.Select(s => s.Key).Take(5)
        );
        Assert.Equal(
            [
                "kubectl",
                "kubelet-certificates-of-masters",
                "verify-masters",
                "etcd-probes",
                "enter-load-balancer-lists",
                "delete-staged-files",
                "firewall-members-at-end",
                "spread-dns",
                "judge-remedy",
            ],
            plan.Stages.Select(s => s.Key).TakeLast(9)
        );
        Assert.Equal(plan.Stages.Count, plan.Stages.Select(s => s.Key).Distinct().Count());
        Assert.Equal(["h1", "h3", "h6"], plan.Spec.ControlPlane.Select(m => m.HostName));
        Assert.Equal(["h2"], plan.Spec.NotCleaned.Select(m => m.HostName));
    }

    [Fact]
    public async Task PreviewAsync_MasterHasTheNameOfTheNewOne_StaysUntilTheNewHostIsPrepared()
    {
        NameLikeTheNewHost("h2");

        var plan = await PlanAsync(isOff: false);

        Assert.Equal(ChangesMessages.TwinLeavesFirst(_bench.Cluster.Spec.Members[1]).English, plan.Warning?.English);
        var stages = plan.Stages;

        var preparation = stages.TakeWhile(s => s.Key != "snapshot-etcd").ToList();
        Assert.Equal("claim-host", preparation[0].Key);
        Assert.Equal("check-settings", preparation[^1].Key);
        Assert.All(preparation.Where(s => s.Key != "firewall-members"), s => Assert.Equal(["h6"], s.Hosts.Select(h => h.Member.HostName)));
        Assert.Equal(
            [
                ("snapshot-etcd", false),
                ("drain-node", false),
                ("leave-load-balancer-lists", false),
                ("remove-etcd-member", false),
                ("delete-node", true),
                ("clean-host", true),
                ("nodes-stay-away", true),
                ("join-control-plane", false),
            ],
            stages.Skip(preparation.Count).Take(8).Select(s => (s.Key, s.WithPrevious))
        );
    }

    // Until it leaves, its API server would serve wrong data, or etcd would have a member that cannot vote.
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task PreviewAsync_MasterIsOffOrHasWrongData_LeavesWhileTheNewHostIsPrepared(bool isOff)
    {
        if (isOff)
        {
            _bench.SwitchOff("h2");
        }
        else
        {
            _bench.Etcd = Etcdctl.Alarmed("CORRUPT", "h1", "h2", "h3");
        }

        var stages = (await PlanAsync(isOff)).Stages;

        Assert.Equal(isOff ? "leave-load-balancer-lists" : "snapshot-etcd", stages[0].Key);
        Assert.Equal(isOff, stages.Single(s => s.Key == "remove-etcd-member").WithPrevious);
        var group = stages.SkipWhile(s => s.Key != "remove-etcd-member").Skip(1).TakeWhile(s => s.WithPrevious).Select(s => s.Key).ToList();
        Assert.Equal("delete-node", group[0]);
        Assert.Contains("claim-host", group);
        Assert.Equal(["import-images", "firewall-members"], group[^2..]);
    }

    [Fact]
    public async Task PreviewAsync_ReachableMasterDeclaredAsPoweredOff_IsRefused()
    {
        var e = await Assert.ThrowsAsync<InvalidInputException>(() =>
            _bench.PreviewAsync(new ReplaceMaster(Samples.ClusterId, Samples.HostId(2), Samples.HostId(6), true, new DrainOptions()))
        );

        Assert.Equal(
            [
                (
                    "poweredOff",
                    "h2 is reachable, so it is not powered off. "
                        + "Do not list it as powered off, so that it is drained and cleaned, or power it off."
                ),
            ],
            e.Errors.Select(f => (f.Field, f.Message))
        );
    }

    [Fact]
    public async Task PreviewAsync_ReplaceAWorkerAsAMaster_NamesTheField()
    {
        var e = await Assert.ThrowsAsync<InvalidInputException>(() =>
            _bench.PreviewAsync(new ReplaceMaster(Samples.ClusterId, Samples.HostId(4), Samples.HostId(6), false, new DrainOptions()))
        );

        Assert.Equal("name", e.Errors[0].Field);
    }

    [Fact]
    public async Task PreviewAsync_MasterWasReinstalled_ReplacesItself()
    {
        var plan = await _bench.PlanAsync(
            new ReplaceMaster(Samples.ClusterId, Samples.HostId(2), Samples.HostId(2), true, new DrainOptions())
        );

        Assert.Equal("Replace master h2 of cluster blue with h2", plan.Title);
        Assert.Equal(["h1", "h3", "h2"], plan.Spec.ControlPlane.Select(m => m.HostName));
        Assert.Empty(plan.Spec.NotCleaned);
        Assert.DoesNotContain(plan.Stages, s => s.Key is "clean-host" or "drain-node");
        Assert.Equal(
            ["snapshot-etcd", "remove-etcd-member", "delete-node", "claim-host"],
            plan.Stages.Where(s => s.Includes(plan.Spec.ControlPlane.Last())).Select(s => s.Key).Take(4)
        );
    }

    [Fact]
    public async Task PreviewAsync_MasterReplacesItselfWithoutConfirmation_NamesTheField()
    {
        var e = await Assert.ThrowsAsync<InvalidInputException>(() =>
            _bench.PreviewAsync(new ReplaceMaster(Samples.ClusterId, Samples.HostId(2), Samples.HostId(2), false, new DrainOptions()))
        );

        Assert.Equal("with", Assert.Single(e.Errors).Field);
    }

    [Theory]
    [InlineData("h2", "maxPods: 200", "h2 h6")]
    [InlineData("h2", "address: 10.0.0.12", "h2")]
    [InlineData("h3", "maxPods: 200", "h3")]
    public async Task PreviewAsync_PatchOfOneMaster_ReachesItsSuccessorIfItFits(string node, string text, string expected)
    {
        _bench.Cluster.Spec = _bench.Cluster.Spec with { Patches = [new("kubeletconfiguration", text) { Nodes = [node] }] };

        var plan = await PlanAsync(isOff: false);

        Assert.Equal(expected.Split(' '), Assert.Single(plan.Spec.Patches!).Nodes);
    }

    private void NameLikeTheNewHost(string master) =>
        _bench.Cluster.Spec = _bench.Cluster.Spec with
        {
            Members = [.. _bench.Cluster.Spec.Members.Select(m => m.HostName == master ? m with { NodeName = "h6" } : m)],
        };

    private Task<Plan> PlanAsync(bool isOff) =>
        _bench.PlanAsync(new ReplaceMaster(Samples.ClusterId, Samples.HostId(2), Samples.HostId(6), isOff, new DrainOptions()));
}

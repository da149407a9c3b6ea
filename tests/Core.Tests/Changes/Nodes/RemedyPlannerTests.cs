using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Pki;
using ClusterPanel.Core.Tests.Steps;

namespace ClusterPanel.Core.Tests.Changes;

public sealed class RemedyPlannerTests
{
    private readonly ClusterChangeBench _bench = new();

    [Theory]
    [InlineData("delete-node", "gpu=true:NoSchedule rack=7")]
    [InlineData("drain-node", null)]
    [InlineData("delete-node node-labels", null)]
    public async Task Rebuild_AfterAnAbandonedOne_HasTheLabelsThatEndedWithTheNode(string done, string? expected)
    {
        _bench.Api.Labels["h4"] = ["rack=7", "gpu=true:NoSchedule"];
        var first = await _bench.StartAsync(Rebuild(4), (await _bench.PreviewAsync(Rebuild(4))).Hash);
        foreach (var stage in done.Split(' '))
        {
            _bench.Store.Put(
                new()
                {
                    DeploymentId = first.Id,
                    Stage = stage,
                    HostId = Samples.HostId(4),
                    Number = 1,
                    StartedAt = Samples.Now,
                    Status = StepStatus.Succeeded,
                }
            );
        }

        _bench.Store.Set(first.Id, DeploymentStatus.Canceled);
        _bench.Api.Labels.Clear();

        Assert.Equal(expected, (await _bench.PlanAsync(Rebuild(4))).Joining().Single().Labels);
        Assert.Null((await _bench.PlanAsync(Rebuild(5))).Joining().Single().Labels);
    }

    [Fact]
    public async Task Rebuild_MasterWithDamagedEtcd_KeepsDataAndFilesBeforeItCleansTheHost()
    {
        _bench.Etcd = Etcdctl.Members("h1", "h2!", "h3");

        var plan = await _bench.PlanAsync(Rebuild(2));

        string[] order =
        [
            "allow-joins",
            "room-for-etcd",
            "remove-etcd-member",
            "set-etcd-aside",
            "reset-node",
            "delete-node",
            "keep-kubelet-flags",
            "join-control-plane",
            "judge-remedy",
        ];
        Assert.Equal(order, plan.Stages.Select(s => s.Step).Where(order.Contains));
        Assert.Equal(_bench.Cluster.Spec.Members, plan.Spec.Members);
    }

    [Theory]
    [InlineData("h1")]
    [InlineData("h1 h2! h3")]
    [InlineData("h1! h2! h3")]
    public async Task Rebuild_OtherMastersCannotKeepTheQuorum_IsRefused(string members)
    {
        _bench.Cluster.Spec = Samples.Spec(masters: members.Split(' ').Length);
        _bench.Etcd = Etcdctl.Members(members.Split(' '));

        var e = await Assert.ThrowsAsync<InvalidInputException>(() => _bench.PlanAsync(Rebuild(1)));

        Assert.Equal("host", Assert.Single(e.Errors).Field);
    }

    [Fact]
    public async Task Rebuild_NoPackageFitsTheRuntime_IsRefusedBeforeTheHostIsCleaned()
    {
        _bench.Cluster.Spec = _bench.Cluster.Spec with { PackageId = Guid.NewGuid(), Runtime = Core.Packages.RuntimeKind.Docker };

        await Assert.ThrowsAsync<InvalidInputException>(() => _bench.PlanAsync(Rebuild(4)));
    }

    [Theory]
    [InlineData("10.0.0.54", null, "10.0.0.54")]
    [InlineData("10.0.0.54 172.17.0.1", "172.17.0.1", "172.17.0.1")]
    [InlineData("10.0.0.54 172.17.0.1", null, null)]
    [InlineData("10.0.0.54", "10.0.0.99", null)]
    [InlineData("10.0.0.15", null, null)]
    public async Task Rebuild_HostHasOtherAddresses_TakesOnlyAFreeOneThatItHas(string addresses, string? chosen, string? expected)
    {
        HostsSay($"addresses {addresses}");

        var planning = _bench.PlanAsync(Rebuild(4) with { Address = chosen });

        if (expected is null)
        {
            Assert.Equal("address", Assert.Single((await Assert.ThrowsAsync<InvalidInputException>(() => planning)).Errors).Field);
            return;
        }

        Assert.Equal(expected, (await planning).Spec.Members[3].Address);
    }

    [Theory]
    [InlineData("part containerd-settings h4 containerd cri", "repair-containerd", "/etc/containerd/config.toml")]
    [InlineData("part kubelet-state h4 damaged /var/lib/kubelet/cpu_manager_state", "set-kubelet-state-aside", "exclusive CPUs")]
    [InlineData("part swap h4 on", "swap-off", "/etc/fstab")]
    public async Task Repair_FileOfTheOwner_IsOnlyChangedIfThePlanNamesIt(string line, string step, string file)
    {
        var repair = new RepairNodes(Samples.ClusterId, [Samples.HostId(4)]);
        Assert.DoesNotContain((await _bench.PlanAsync(repair)).Stages, s => s.Step == step);
        HostsSay(line);

        var plan = await _bench.PlanAsync(repair);

        Assert.Contains(plan.Stages, s => s.Step == step);
        Assert.Contains(file, plan.Warning!.English, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("part runtime h4 layers /var/lib/containerd/snapshots")]
    [InlineData("part node-address h4 gone 10.0.0.14")]
    public async Task Repair_OnlyARebuildCanHelp_IsRefusedBeforeItRestartsAnything(string line)
    {
        HostsSay(line);

        var e = await Assert.ThrowsAsync<InvalidInputException>(() =>
            _bench.PlanAsync(new RepairNodes(Samples.ClusterId, [Samples.HostId(4)]))
        );

        Assert.Contains("rebuild the node", e.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("part add-ons h1 short shop Deployment web", true)]
    [InlineData("", false)]
    public async Task Repair_AddOnLacksAnObject_NamesAndCreatesItOnlyIfItsTestFails(string test, bool creates)
    {
        _bench.Clusters.Clusters[0] = _bench.Cluster.With(_bench.Cluster.Spec with { AddOns = [new("shop", [])] });
        _bench.Sessions.Respond = (_, command, _) =>
            Task.FromResult(
                FakeSessions.Ok(
                    command.Summary == MonitoringMessages.ReadNodeState ? test : $"{_bench.Etcd}\nlacks shop create Secret shop/key"
                )
            );

        var plan = await _bench.PlanAsync(new RepairNodes(Samples.ClusterId, [Samples.HostId(1)]));

        var remedy = plan.Stages.Single(s => s.Step == "repair-part-add-ons").Hosts[0].Commands.Single(c => c.Key == "remedy");
        string?[] texts = [plan.Warning?.English, remedy.Script];
        Assert.All(texts, text => Assert.Equal(creates, text?.Contains("Secret shop/key", StringComparison.Ordinal) == true));
    }

    [Theory]
    [InlineData("h1! h2! h3!", true)]
    [InlineData("h1 h2 h3", false)]
    public async Task Renew_AllCertificatesHaveExpired_RestartsAllAtOnceOnlyWithoutAQuorum(string members, bool atOnce)
    {
        _bench.Etcd = Etcdctl.Members(members.Split(' '));
        HasExpiredCertificate(_bench.Time.GetUtcNow());

        var plan = await _bench.PlanAsync(new RenewCertificates(Samples.ClusterId, [], []));

        Assert.Equal(atOnce, plan.Stages.Any(s => s.Step == "restart-with-new-certificates"));
        Assert.Equal(3, plan.Stages[0].Hosts.Count(h => !h.Commands.Any(c => c.Key.StartsWith("restart", StringComparison.Ordinal))));
    }

    [Fact]
    public async Task Renew_ClockOfTheHostsIsWrong_NamesItInstead()
    {
        HasExpiredCertificate(_bench.Time.GetUtcNow().AddYears(3));

        var e = await Assert.ThrowsAsync<ConflictException>(() => _bench.PlanAsync(new RenewCertificates(Samples.ClusterId, [], [])));

        Assert.StartsWith("The clock of h1 shows", e.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("exits kubelet bad file", "False then no CNI", "kubelet exits with \"bad file\"")]
    [InlineData("", "False then no CNI", "Its condition says \"no CNI\"")]
    public void AwaitRepair_CauseRemains_EndsWithinAMinuteWithTheNextStep(string exits, string condition, string cause)
    {
        var bench = new StepBench("await-repair", "h4").On("h4", "exits", exits).On("h1", "api-ready", "").On("h1", "condition", condition);

        var failure = bench.RunFails();

        Assert.Contains(cause, failure.Message, StringComparison.Ordinal);
        Assert.Contains("rebuild the node", failure.Message, StringComparison.Ordinal);
        Assert.InRange(bench.Seconds, 30, 45);
    }

    private static RebuildNode Rebuild(int host) => new(Samples.ClusterId, Samples.HostId(host), new());

    private void HasExpiredCertificate(DateTimeOffset clock)
    {
        var certificate = CertificateAuthority.Create("old", _bench.Time.GetUtcNow().AddYears(-2), 1, new RsaKeys()).Certificate;
        var answer = $"now {clock.ToUnixTimeSeconds()}\nfile /etc/kubernetes/pki/etcd/peer.crt\n{certificate}";
        _bench.Sessions.Respond = (_, command, _) =>
            Task.FromResult(FakeSessions.Ok(command.Script == CertificateScript.Text ? answer : _bench.Etcd));
    }

    private void HostsSay(string line) =>
        _bench.Sessions.Respond = (_, command, _) =>
            Task.FromResult(FakeSessions.Ok(command.Summary == MonitoringMessages.ReadNodeState ? line : _bench.Etcd));
}

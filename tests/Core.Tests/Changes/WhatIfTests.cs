using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Plans;
using ClusterPanel.Core.Tests.Steps;

namespace ClusterPanel.Core.Tests.Changes;

public sealed class WhatIfTests
{
    private readonly ClusterChangeBench _bench = new();

    public WhatIfTests() =>
        _bench.Api.Placement = new(
            [],
            ["h4", "h5"],
            [On("single", "h4"), On("pair", "h4", "h5"), On("spread", "h1", "h4")],
            [On("database", "h5") with { Volume = "disk" }]
        );

    [Theory]
    [InlineData("h1 h2 h3", 1, WhatIfOutcome.Survives, "2 of 3")]
    [InlineData("h1 h2! h3", 1, WhatIfOutcome.AtRisk, "1 of 3")]
    [InlineData("h1 h2! h3", 2, WhatIfOutcome.Survives, "2 of 3")]
    [InlineData("h1 h2", 1, WhatIfOutcome.AtRisk, "1 of 2")]
    [InlineData("h1", 1, WhatIfOutcome.AtRisk, "0 of 1")]
    [InlineData("h1", 4, WhatIfOutcome.Survives, "not affected")]
    public async Task Loss_OfANode_CountsTheHealthyMembersThatRemain(string members, int node, WhatIfOutcome outcome, string text)
    {
        _bench.Etcd = Etcdctl.Members(members.Split(' '));

        var quorum = (await LoseAsync(node)).Quorum;

        Assert.Equal(outcome, quorum.Outcome);
        Assert.Contains(text, quorum.Text.English, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("h4 h5", "WhatIf.DnsSurvives")]
    [InlineData("h4", "WhatIf.DnsLost")]
    [InlineData("", "WhatIf.DnsNotReady")]
    public async Task Loss_OfANode_SaysWhetherDnsRemains(string nodes, string code)
    {
        _bench.Api.Placement = new([], nodes.Split(' ', StringSplitOptions.RemoveEmptyEntries), [], []);

        Assert.Equal(code, (await LoseAsync(4)).Dns.Text.Code);
    }

    [Fact]
    public async Task Loss_EtcdCannotBeRead_OnlyTheQuorumIsUnknown()
    {
        _bench.Etcd = "nonsense";

        var report = await LoseAsync(1);

        Assert.Equal((WhatIfOutcome.Unknown, WhatIfOutcome.Survives), (report.Quorum.Outcome, report.Dns.Outcome));
    }

    [Fact]
    public async Task Loss_ThousandsOfWorkloads_ListsSomeAndCountsTheRest()
    {
        _bench.Api.Placement = new([], [], [.. Enumerable.Range(0, 10_000).Select(i => On($"app{i}", "h4"))], []);

        var found = (await LoseAsync(4)).Workloads;

        Assert.Equal((250, 9750), (found.Affected.Count, found.Omitted));
    }

    [Theory]
    [InlineData(true, 1, "single", WhatIfOutcome.Survives)]
    [InlineData(true, 2, "pair single", WhatIfOutcome.AtRisk)]
    [InlineData(false, 1, "pair single", WhatIfOutcome.AtRisk)]
    public async Task Maintenance_NodesAbsentTogether_CountTogether(bool restarts, int atOnce, string workloads, WhatIfOutcome dns)
    {
        var work = new MaintenanceWork(new(), null, restarts ? new(false) : null);

        var report = await ReportAsync(new MaintainNodes(Samples.ClusterId, [Samples.HostId(4), Samples.HostId(5)], work, atOnce, 2));

        Assert.Equal(workloads.Split(' '), report.Workloads.Affected.Select(w => w.Name));
        Assert.Equal((dns, "disk"), (report.Dns.Outcome, Assert.Single(report.Volumes.Affected).Volume));
    }

    [Fact]
    public async Task Maintenance_WithoutADrain_ReadsNoPods()
    {
        var preview = await _bench.PreviewAsync(new MaintainNodes(Samples.ClusterId, [Samples.HostId(4)], new(null, null, new(false))));

        Assert.Null(preview.WhatIf);
        Assert.Equal(0, _bench.Api.PlacementReads);
    }

    [Fact]
    public async Task Removal_OfAMasterAndAWorker_ShrinksEtcdAndCountsBoth()
    {
        var report = await ReportAsync(new RemoveNodes(Samples.ClusterId, [Samples.HostId(1)], [Samples.HostId(4)], [], new(Force: true)));

        Assert.Equal("Without h1, h4", report.Premise.English);
        Assert.Contains("2 of 2", report.Quorum.Text.English, StringComparison.Ordinal);
        Assert.Equal(["single", "spread"], report.Workloads.Affected.Select(w => w.Name));
    }

    [Fact]
    public async Task Replacement_NewMasterJoinsFirst_CountsItsVote()
    {
        var report = await ReportAsync(new ReplaceMaster(Samples.ClusterId, Samples.HostId(1), Samples.HostId(6), false, new()));

        Assert.Contains("3 of 3", report.Quorum.Text.English, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void UpgradeOrRuntimeChange_InWaves_TakesMastersAloneAndAnyWorkersOfAWave(bool isUpgrade)
    {
        var input = Samples.Input(workers: 3);
        var spec = input.Spec;
        var plan = isUpgrade
            ? UpgradeClusterPlan.Build(
                input.ClusterId,
                spec,
                [Samples.OtherPackage("v1.21.2")],
                [.. spec.ControlPlane],
                [.. spec.Workers],
                new(2, 2),
                new()
            )
            : ChangeRuntimePlan.Build(input, [.. spec.Workers], new(2, 2), new());
        string[] placements = ["h1", "h1 h2", "h1 h4", "h4 h6", "h4 h5 h6"];

        var absence = Absence.In(plan)!;

        Assert.Equal(["h1", "h4 h6"], placements.Where(p => absence.Covers(p.Split(' '))));
        Assert.Equal(spec.ControlPlane.Select(m => m.NodeName), absence.Stopped.Select(m => m.NodeName));
        Assert.Equal("Without h1, h2, h3, h4, h5 and 1 more, at most 2 at a time", WhatIfJudge.Premise(absence).English);
    }

    [Fact]
    public async Task Plan_PodsCanNoLongerBeRead_SaysUnknownAndKeepsItsHash()
    {
        var change = new RemoveNodes(Samples.ClusterId, [], [Samples.HostId(4)], [], new());
        var before = await _bench.PreviewAsync(change);
        _bench.Api.Placement = null;

        var after = await _bench.PreviewAsync(change);

        Assert.Equal((WhatIfOutcome.AtRisk, WhatIfOutcome.Unknown), (before.WhatIf!.Workloads.Outcome, after.WhatIf!.Workloads.Outcome));
        Assert.Equal(before.Warnings, after.Warnings);
        Assert.Equal(before.Hash, after.Hash);
    }

    private static PlacedWorkload On(string name, params string[] nodes) => new("Deployment", "shop", name, nodes);

    private async Task<WhatIfReport> ReportAsync(ClusterChange change) => (await _bench.PreviewAsync(change)).WhatIf!;

    private Task<WhatIfReport> LoseAsync(int node)
    {
        var health = new HostsHealthService(
            new(new FakeHostStore(Enumerable.Range(1, 5).Select(Samples.Host)), _bench.Sessions),
            _bench.Time
        );
        var service = new WhatIfService(_bench.Access, _bench.Api, health);
        return service.ReadLossAsync(_bench.Cluster, _bench.Cluster.Spec.Members[node - 1], TestContext.Current.CancellationToken);
    }
}

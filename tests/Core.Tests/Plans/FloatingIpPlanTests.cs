using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Plans;
using ClusterPanel.Core.Steps;
using ClusterPanel.Core.Tests.Changes;

namespace ClusterPanel.Core.Tests.Plans;

public sealed class FloatingIpPlanTests
{
    private const string Free = "interface eth0\nsubnet 10.0.0.0/24\n";

    private static readonly ClusterSpec Spec = Samples.Spec() with { FloatingIp = Samples.FloatingIp };
    private static readonly PlanInput Input = new(Samples.ClusterId, Spec, Samples.Package());

    [Fact]
    public void Create_WithAddress_ChecksItFirstAndGivesItOnlyToCertificates()
    {
        var plan = CreateClusterPlan.Build(Input);

        Assert.Equal(["claim-host", "check-floating-ip"], plan.Stages.Take(2).Select(s => s.Step));
        Assert.Equal(["check-floating-ip h1 h2 h3", "floating-ip h1 h2 h3"], Steps(plan));
        Assert.Contains(Samples.FloatingIp, Scripts(plan, "kubeadm-init"), StringComparison.Ordinal);
        Assert.DoesNotContain(
            Samples.FloatingIp,
            Scripts(plan, "load-balancer", "api-server-name", "join-worker"),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void Create_WithoutAddress_HasNoSuchStage() => Assert.Empty(Steps(CreateClusterPlan.Build(Samples.Input())));

    [Fact]
    public void Replace_NewMasterJoinsFirst_IsKnownToTheOthersBeforeItStartsAndTheOldIsForgottenLast()
    {
        var (old, without) = (Spec.Members[0], Spec with { Members = [.. Spec.Members.Skip(1)] });
        var with = without with { Members = [.. without.Members, Samples.Member(6, old.Role)] };

        var plan = ReplaceMasterPlan.Build(
            new(Samples.ClusterId, without, null),
            new(Samples.ClusterId, with, Samples.Package()),
            old,
            new(),
            ReplacedMaster.LeavesAfterJoin
        );

        Assert.Equal(["floating-ip h1 h2 h3", "floating-ip h6", "move-floating-ip h1", "floating-ip h2 h3 h6"], Steps(plan));
        Assert.Equal(plan.Stages.Count, plan.Stages.DistinctBy(s => s.Key).Count());
    }

    [Fact]
    public void Upgrade_EachMaster_GivesTheAddressAwayRightBefore()
    {
        var plan = UpgradeClusterPlan.Build(Samples.ClusterId, Spec, [Input.Package], [.. Spec.ControlPlane], [], new(1, 1), new());

        Assert.Equal(
            Spec.ControlPlane.Select(m => $"floating-ip-lists-without-{m.HostName}"),
            plan.Stages.Zip(plan.Stages.Skip(1)).Where(s => s.Second.Step == "upgrade-control-plane").Select(s => s.First.Key)
        );
    }

    [Theory]
    [InlineData(null, "10.0.0.100", "", "floating-ip h1 h2 h3")]
    [InlineData("10.0.0.99", "10.0.0.100", "10.0.0.99", "remove-floating-ip h1 h2 h3,floating-ip h1 h2 h3")]
    [InlineData("10.0.0.99", null, "10.0.0.99", "remove-floating-ip h1 h2 h3")]
    public void Change_OfTheAddress_IsFollowedByTheCertificates(string? before, string? after, string gone, string steps)
    {
        var plan = FloatingIpPlan.Build(SharedIp.Api, new(Samples.ClusterId, Spec with { FloatingIp = after }, null), before, []);

        Assert.Equal(steps.Split(','), Steps(plan));
        Assert.Contains($"10.0.0.13{(after is null ? "" : " " + after)}' -v gone='{gone}'", Scripts(plan, "api-server-names"));
        Assert.Equal((after, 0, before is null), (plan.Spec.FloatingIp, plan.Spec.ExtraSans.Count, plan.Warning is null));
    }

    [Theory]
    [InlineData(Free + "used 02:00:00:00:00:09", true)]
    [InlineData(Free + "used h1\nours yes\nfirewall ufw", false)]
    public async Task Planner_AddressResponds_IsRefusedUnlessAMasterSharesIt(string ofFirst, bool isRefused)
    {
        var bench = new ClusterChangeBench();
        bench.Sessions.Respond = (host, _, _) =>
            Task.FromResult(FakeSessions.Ok(host.Name == "h1" ? ofFirst : Free + "used 02:00:00:00:00:01"));

        var planning = bench.PlanAsync(new ChangeFloatingIp(Samples.ClusterId, Samples.FloatingIp));

        if (isRefused)
        {
            Assert.Equal("floatingIp", Assert.Single((await Assert.ThrowsAsync<InvalidInputException>(() => planning)).Errors).Field);
            return;
        }

        Assert.Equal("h1", Assert.Single((await planning).Stages.Single(s => s.Step == new OpenFirewall().Key).Hosts).Member.HostName);
    }

    private static IEnumerable<string> Steps(Plan plan) =>
        from stage in plan.Stages
        where stage.Step.Contains("floating-ip", StringComparison.Ordinal)
        select $"{stage.Step} {string.Join(' ', stage.Hosts.Select(h => h.Member.HostName))}";

    private static string Scripts(Plan plan, params string[] steps) =>
        string.Concat(
            plan.Stages.Where(s => steps.Contains(s.Step)).SelectMany(s => s.Hosts).SelectMany(h => h.Commands, (_, c) => c.Script)
        );
}

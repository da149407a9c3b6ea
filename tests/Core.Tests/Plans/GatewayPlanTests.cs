using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Plans;
using ClusterPanel.Core.Preflight;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Tests.Plans;

public sealed class GatewayPlanTests
{
    private static readonly AddOn Gateway = new("traefik", []) { IsGateway = true };
    private static readonly ClusterSpec Spec = Samples.Spec() with { GatewayIp = Samples.GatewayIp, AddOns = [Gateway] };

    [Theory]
    [InlineData(false, "h4 h5")]
    [InlineData(true, "h1 h2 h3 h4 h5")]
    public void Create_WithGateway_OpensItsPortsAndSharesItsAddressOnNodesWithWorkloads(bool onMasters, string nodes)
    {
        var plan = CreateClusterPlan.Build(Input(Spec with { WorkloadsOnMasters = onMasters }));

        Assert.Equal([$"check-gateway-ip {nodes}", $"gateway-ip {nodes}"], Steps(plan));
        Assert.Equal(["add-on", "gateway-ip"], plan.Stages.TakeLast(2).Select(s => s.Step));
        Assert.Equal(nodes, WithOpenPorts(plan));
    }

    [Fact]
    public void Create_OwnAddOnWithTheGatewaysName_OpensNothing() =>
        Assert.Empty(WithOpenPorts(CreateClusterPlan.Build(Input(Samples.Spec() with { AddOns = [new("traefik", [])] }))));

    [Theory]
    [InlineData(5, "gateway-ip h4 h5 h6 h7,gateway-ip h8")]
    [InlineData(6, "")]
    public void Add_Worker_ChangesOtherWorkersOnlyIfItIsAmongTheFirstFive(int position, string steps)
    {
        var spec = WithWorkers(position);

        var plan = AddNodesPlan.Build(Input(spec), [.. spec.Members.SkipLast(1)]);

        Assert.Equal(steps, string.Join(',', Steps(plan)));
    }

    [Fact]
    public void Remove_OneOfTheFirstFive_MovesTheAddressAndLetsTheSixthMoveUp()
    {
        var spec = WithWorkers(6);
        var leaving = spec.Workers.First();

        var plan = RemoveNodesPlan.Build(Input(spec with { Members = [.. spec.Members.Except([leaving])] }), [leaving], new());

        Assert.Equal(["move-gateway-ip h4", "gateway-ip h5 h6 h7 h8 h9"], Steps(plan));
    }

    [Theory]
    [InlineData(false, "remove-gateway-ip h5 h6 h7 h8,gateway-ip h4 h9 h10,remove-gateway-ip h4 h5 h6 h7 h8,gateway-ip h9 h10")]
    [InlineData(true, "gateway-ip h9 h10,gateway-ip h9 h10")]
    public void Remove_AllOfTheFirstFive_LetsTheOthersShareTheAddressFirst(bool areOff, string steps)
    {
        var spec = WithWorkers(7);
        var leaving = spec.Workers.Take(5).ToList();
        var after = spec with { Members = [.. spec.Members.Except(leaving)], NotCleaned = areOff ? leaving : [] };

        var plan = RemoveNodesPlan.Build(Input(after), leaving, new(), spec);

        Assert.Equal(steps, string.Join(',', Steps(plan)));
        Assert.Contains(plan.Stages.TakeWhile(s => s.Step is not ("drain-node" or "delete-node")), s => s.Step == "gateway-ip");
    }

    [Fact]
    public void Maintain_AllNodes_MovesTheAddressBeforeEachDrain()
    {
        var spec = Spec with { WorkloadsOnMasters = true };

        var plan = MaintainNodesPlan.Build(Input(spec), spec.Members, new(new(), null, new(false)), new(1, 1));

        Assert.Equal(
            4,
            plan.Stages.Zip(plan.Stages.Skip(1)).Count(s => (s.First.Step, s.Second.Step) == ("move-gateway-ip", "drain-node"))
        );
    }

    [Theory]
    [InlineData(true, "gateway-ip h4 h5,gateway-ip h1 h2 h3", "h1 h2 h3")]
    [InlineData(false, "remove-gateway-ip h1 h2 h3,gateway-ip h4 h5", "")]
    public void SwitchGateway_WorkloadsOnMasters_IsFollowedByPortsAndAddress(bool after, string steps, string opened)
    {
        var builder = new PlanBuilder(Input(Spec with { WorkloadsOnMasters = after }));

        builder.SwitchGateway(Spec with { WorkloadsOnMasters = !after });

        var plan = builder.Build("");
        Assert.Equal((steps, opened), (string.Join(',', Steps(plan)), WithOpenPorts(plan)));
    }

    [Fact]
    public void Rules_AddressCouldNotWork_SayWhy()
    {
        Assert.Equal(
            [FloatingIpMessages.SameAddress, FloatingIpMessages.NoGateway, FloatingIpMessages.NoNodeForGateway],
            new[] { Spec with { FloatingIp = Samples.GatewayIp }, Spec with { AddOns = null }, WithWorkers(0), Spec }
                .SelectMany(spec =>
                    FloatingIpRules.Check(SharedIp.Gateway, spec).Concat(FloatingIpRules.CheckCluster(SharedIp.Gateway, spec))
                )
                .Select(e => e.Message)
        );
    }

    [Fact]
    public void RouterId_OfBothAddressesOnOneMaster_Differs() =>
        Assert.NotEqual(SharedIp.Api.RouterId("10.0.0.100"), SharedIp.Gateway.RouterId("10.0.0.164"));

    private static PlanInput Input(ClusterSpec spec) => new(Samples.ClusterId, spec, Samples.Package());

    private static ClusterSpec WithWorkers(int count) =>
        Spec with
        {
            Members = [.. Spec.ControlPlane, .. Enumerable.Range(4, count).Select(n => Samples.Member(n, NodeRole.Worker))],
        };

    private static string WithOpenPorts(Plan plan) =>
        string.Join(
            ' ',
            from host in plan.Stages.Where(s => s.Step == "firewall").SelectMany(s => s.Hosts)
            where host.Commands[^1].Script.Contains("port=\"443\"", StringComparison.Ordinal)
            select host.Member.HostName
        );

    private static IEnumerable<string> Steps(Plan plan) =>
        from stage in plan.Stages
        where stage.Step.Contains("gateway-ip", StringComparison.Ordinal)
        select $"{stage.Step} {string.Join(' ', stage.Hosts.Select(h => h.Member.HostName))}";
}

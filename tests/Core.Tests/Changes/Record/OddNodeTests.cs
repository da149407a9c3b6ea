using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Packages;
using static ClusterPanel.Tests.Fakes.FakeImageStore;

namespace ClusterPanel.Core.Tests.Changes;

/// <summary>One node's word changes only that node, and the record takes only what a request could have asked for.</summary>
public sealed class OddNodeTests : RecordTests
{
    private const string Other = "10.0.0.199";

    private static readonly ClusterSpec WithGateway = Plain with { GatewayIp = Samples.GatewayIp };

    [Fact]
    public async Task Repair_OneWorkerHasAnotherGatewayIp_GivesItTheRecordedOneAndLeavesTheOthers()
    {
        Have("h4 h5", Bench.Cluster.Spec = WithGateway);
        Have("h4", Plain with { GatewayIp = Other });

        var ofOdd = await RepairAsync(4);
        var ofHonest = await RepairAsync(5);

        Assert.Equal((Samples.GatewayIp, "h4", "h4"), (ofOdd.Spec.GatewayIp, On(ofOdd, "remove-gateway-ip"), On(ofOdd, "gateway-ip")));
        Assert.Contains($"h4 shares the gateway IP {Other}", ofOdd.Warning!.English, StringComparison.Ordinal);
        Assert.Equal((Samples.GatewayIp, "", null), (ofHonest.Spec.GatewayIp, On(ofHonest, "remove-gateway-ip"), ofHonest.Warning));
    }

    [Theory]
    [InlineData(Other, true)]
    [InlineData("127.0.0.1", false)]
    [InlineData("10.0.0.11", false)]
    [InlineData("10.96.0.1", false)]
    public async Task Change_AllWorkersHaveAnotherGatewayIp_TakesItIfItIsValid(string address, bool isTaken)
    {
        Bench.Cluster.Spec = WithGateway;
        Have("h4 h5", Plain with { GatewayIp = address });

        Assert.Equal(isTaken ? address : Samples.GatewayIp, (await LabelAsync()).Spec.GatewayIp);
    }

    [Theory]
    [InlineData("shares-gateway-ip " + Other)]
    [InlineData("released-gateway-ip " + Samples.GatewayIp)]
    public async Task Repair_OnlyWorkerHasChangedTheGatewayIp_GivesItTheRecordedOne(string said)
    {
        Bench.Cluster.Spec = WithGateway with { Members = [.. Plain.Members.Take(4)] };
        Bench.Api.Nodes.RemoveAt(4);
        Marks["h4"] = said;

        var plan = await RepairAsync(4);

        Assert.Equal((Samples.GatewayIp, "h4"), (plan.Spec.GatewayIp, On(plan, "gateway-ip")));
    }

    [Fact]
    public async Task Repair_OtherWorkerIsOff_NeitherTakesNorRemovesTheAddress()
    {
        Bench.Cluster.Spec = WithGateway;
        Have("h4", Plain with { GatewayIp = Other });
        Bench.SwitchOff("h5");

        var plan = await RepairAsync(4);

        Assert.Equal((Samples.GatewayIp, "", ""), (plan.Spec.GatewayIp, On(plan, "remove-gateway-ip"), On(plan, "gateway-ip")));
        Assert.Contains("Set the gateway IP to settle this", plan.Warning!.English, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("h1", "", null, "h1")]
    [InlineData("h1 h2", "", null, "")]
    [InlineData("h1", "h2 h3", null, "")]
    [InlineData("h1 h2", "h3", Other, "")]
    [InlineData(Masters, "", Other, "")]
    public async Task Repair_MastersHaveAFloatingIp_TakesItFromAllAndRemovesItFromTheOddOne(
        string having,
        string off,
        string? taken,
        string removed
    )
    {
        Have(having, Plain with { FloatingIp = Other });
        SwitchOff(off);

        var plan = await RepairAsync(1);

        Assert.Equal((taken, removed), (plan.Spec.FloatingIp, On(plan, "remove-floating-ip")));
    }

    [Fact]
    public async Task Repair_OneMasterSharesTheGatewayIp_KeepsWorkloadsOffTheMasters()
    {
        Have("h1 h4 h5", Bench.Cluster.Spec = WithGateway);

        var plan = await RepairAsync(1);

        Assert.Equal((false, "h1"), (plan.Spec.WorkloadsOnMasters, On(plan, "remove-gateway-ip")));
    }

    [Theory]
    [InlineData(4, "h4")]
    [InlineData(4, "h4 h5")]
    [InlineData(2, "h2")]
    public async Task Repair_NodeNamesOtherImages_KeepsTheRecordedOnesAndLoadsThemAgain(int host, string nodes)
    {
        var recorded = Bench.Cluster.Spec = Plain with { Images = [Image("shop:1")] };
        Have(All, recorded);
        Have(nodes, Plain with { Images = [Image("shop:1", 9), Image("planted:1", 9)] });

        var plan = await RepairAsync(host);

        Assert.Equal(recorded.Images, plan.Spec.Images);
        Assert.Equal($"h{host}", On(plan, "load-images"));
    }

    [Fact]
    public async Task Change_AllMastersNameImagesThatNoRequestCouldAdd_TakesOnlyTheOthers()
    {
        OwnImage[] invalid =
        [
            Image("registry.k8s.io/kube-proxy:v1.20.2", 9),
            Image("traefik:v3", 9),
            Image("cart:1") with
            {
                Piece = "aaaa",
            },
        ];
        Have(All, Plain with { Images = [.. invalid, Image("shop:1")] });

        Assert.Equal([Image("shop:1")], (await LabelAsync()).Spec.Images!);
    }

    [Fact]
    public async Task Repair_TooFewMastersConfirmAnImage_NeitherTakesNorRemovesIt()
    {
        Have(All, Plain with { Images = [Image("shop:1")] });
        SwitchOff("h2 h3");

        var plan = await RepairAsync(4);

        Assert.Equal((null, ""), (plan.Spec.Images, On(plan, "load-images")));
    }

    [Fact]
    public async Task Repair_OneMasterIsHardened_GivesItTheRecordedSettings()
    {
        Have("h2", Plain with { Hardening = Hardened.Hardening, AuditLog = new() });

        var plan = await RepairAsync(2);

        Assert.Equal((null, null, "h2"), (plan.Spec.Hardening, plan.Spec.AuditLog, On(plan, "configure-control-plane")));
    }

    [Theory]
    [InlineData("h1 h2", "")]
    [InlineData("h1", "h2 h3")]
    public async Task Repair_TooFewMastersConfirmTheHardening_NeitherTakesNorRemovesIt(string having, string off)
    {
        Have(having, Map = Plain with { Hardening = Hardened.Hardening, AuditLog = new() });
        SwitchOff(off);

        var plan = await RepairAsync(1);

        Assert.Equal((null, ""), (plan.Spec.Hardening, On(plan, "configure-control-plane")));
    }

    [Theory]
    [InlineData("h1", "YW5vdGhlciBrZXkgb2YgYSBtYXN0ZXIsIDMyIGJ5dGU=")]
    [InlineData(Masters, "no key")]
    public async Task Change_MastersHaveDifferentOrInvalidKeys_TakesNone(string masters, string key)
    {
        Have(All, Map = Hardened);
        Array.ForEach(masters.Split(' '), master => Keys[master] = key);

        Assert.Null((await LabelAsync()).Spec.EncryptionKey);
    }

    [Fact]
    public async Task Change_AllMastersHaveAnInvalidAuditLog_DoesNotTakeIt()
    {
        Have(All, Map = Plain with { AuditLog = new() { MaxBackups = -1 } });

        Assert.Null((await LabelAsync()).Spec.AuditLog);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Change_UnknownNodeClaimsAnAddressOfTheCluster_DoesNotTakeIt(bool isFloating)
    {
        var worker = Samples.Member(6, NodeRole.Worker);
        Bench.Cluster.Spec = isFloating ? Plain with { FloatingIp = worker.Address } : Plain with { ExtraSans = [worker.Address] };
        Bench.Api.Nodes.Add(new(worker.NodeName, worker.Role, true, "v1.20.2", worker.Address, null, true));
        Marks["h6"] = $"owner {Samples.PanelId} {Samples.ClusterId}";

        Assert.Equal(Plain.Members.Count, (await LabelAsync()).Spec.Members.Count);
    }

    private Task<Plan> LabelAsync() => Bench.PlanAsync(new ChangeNodeLabels(Samples.ClusterId, [Samples.HostId(4)], "disk=ssd"));

    private void SwitchOff(string hosts) =>
        Bench.Sessions.OnOpen = host =>
        {
            if (hosts.Split(' ').Contains(host.Name))
            {
                throw new HostUnreachableException(host.Name, "no route");
            }
        };
}

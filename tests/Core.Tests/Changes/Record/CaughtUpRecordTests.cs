using System.Text;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Monitoring;
using static ClusterPanel.Tests.Fakes.FakeImageStore;

namespace ClusterPanel.Core.Tests.Changes;

public sealed class CaughtUpRecordTests : RecordTests
{
    [Fact]
    public async Task Join_RecordIsOlderThanTheHardening_GivesTheMasterTheKeyAndFilesOfTheOthers()
    {
        Have(All, Map = Hardened);

        var plan = await Bench.PlanAsync(new AddNodes(Samples.ClusterId, [Samples.HostId(6)], []));

        Assert.Equal(Key, Encoding.UTF8.GetString(Assert.Single(plan.NewSecrets()).Content!));
        Assert.Equal(
            (HardeningLevel.Standard, Hardened.AuditLog, true),
            (plan.Spec.Hardening!.Level, plan.Spec.AuditLog, plan.Spec.EncryptsSecrets)
        );
        Assert.Contains(InstalledMessages.TakesFlags.English, plan.Warning!.English, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Settings_RequestIsFromTheOlderRecord_LeavesTheHardening()
    {
        Have(All, Map = Hardened);

        var plan = await Bench.PlanAsync(new ChangeSettings(Samples.ClusterId, Plain with { WithoutCoreDns = true }));

        Assert.Equal(
            (HardeningLevel.Standard, true, true),
            (plan.Spec.Hardening!.Level, plan.Spec.EncryptsSecrets, plan.Spec.WithoutCoreDns)
        );
        Assert.Empty(On(plan, "configure-control-plane"));
    }

    [Fact]
    public async Task Settings_HardeningHasStoppedAndIsGivenUp_RewritesTheMastersThatHaveIt()
    {
        Have("h1", Plain with { Hardening = Hardened.Hardening, AuditLog = new() });

        var plan = await Bench.PlanAsync(new ChangeSettings(Samples.ClusterId, Plain));

        Assert.Equal((null, "h1"), (plan.Spec.Hardening, On(plan, "configure-control-plane")));
    }

    [Fact]
    public async Task Repair_HardeningHasStoppedAtTheKubelets_CompletesIt()
    {
        Have(Masters, Hardened);

        var plan = await RepairAsync(4);

        Assert.Equal(HardeningLevel.Standard, plan.Spec.Hardening!.Level);
        Assert.Equal(("h4 h1 h2 h3 h5", "h1"), (On(plan, "configure-kubelet"), On(plan, "store-settings")));
        Assert.Equal(plan.Stages.Count, plan.Stages.DistinctBy(s => s.Key).Count());
    }

    [Fact]
    public async Task Repair_OneMasterHasLostItsFlags_SwitchesNothingOff()
    {
        var recorded = Bench.Cluster.Spec = Map = Plain with { Hardening = Hardened.Hardening };
        Have(All, recorded);
        Have("h2", Plain);
        await StoreAsync(DeploymentKind.ChangeSettings, Hardened, DeploymentStatus.Canceled);

        var plan = await RepairAsync(2);

        Assert.Equal((Hardened.Hardening, "h2"), (plan.Spec.Hardening, On(plan, "configure-control-plane")));
    }

    [Fact]
    public async Task Repair_SwitchingTheHardeningOffHasStopped_CompletesThat()
    {
        Have(All, Bench.Cluster.Spec = Map = Plain with { Hardening = Hardened.Hardening });
        Have("h1", Plain);
        await StoreAsync(DeploymentKind.ChangeSettings, Plain, DeploymentStatus.Canceled);

        Assert.Null((await RepairAsync(4)).Spec.Hardening);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Repair_WorkerHasMissedSettings_ConfiguresOnlyItsKubelet(bool isRecorded)
    {
        var hardened = Plain with { Hardening = Hardened.Hardening };
        Bench.Cluster.Spec = isRecorded ? Plain.Missing(Plain.Workers.Take(1)) : hardened;
        Have("h1 h2 h3 h5", Bench.Cluster.Spec);

        var plan = await RepairAsync(4);

        Assert.Equal("h4", On(plan, "configure-kubelet"));
        var commands = plan.Stages.Single(s => s.Step == "configure-kubelet").Hosts[0].Commands;
        Assert.Contains(commands, c => c.Script.Contains("kubelet-config-before-repair", StringComparison.Ordinal));
        Assert.False(plan.LeavesWithoutSettings(Plain.Members[3], isSkipped: false, _ => true));
        Assert.True(plan.LeavesWithoutSettings(Plain.Members[3], isSkipped: true, _ => false));
    }

    [Theory]
    [InlineData("h4", true)]
    [InlineData(Masters, false)]
    public async Task Repair_StoppedRequestOrAllMastersHaveAnImage_KeepsIt(string nodes, bool isRequested)
    {
        var recorded = Bench.Cluster.Spec = Plain with { Images = [Image("shop:1")] };
        await StoreAsync(DeploymentKind.ChangeImages, recorded);
        Have(All, recorded);
        var newer = Plain with { Images = [Image("shop:1", 2), Image("shop:2", 3)] };
        Have(nodes, newer);
        if (isRequested)
        {
            await StoreAsync(DeploymentKind.ChangeImages, newer, DeploymentStatus.Canceled);
        }

        Assert.Equal([Image("shop:1", 2), Image("shop:2", 3)], (await RepairAsync(4)).Spec.Images!);
    }

    [Fact]
    public async Task Repair_WorkerHasMissedRemovals_CompletesThemAndSaysSo()
    {
        var earlier = Plain with { Images = [Image("shop:1")], GatewayIp = Samples.GatewayIp };
        await StoreAsync(DeploymentKind.ChangeImages, earlier);
        Have("h4", earlier);

        var plan = await RepairAsync(4);

        Assert.Equal((null, null), (plan.Spec.Images, plan.Spec.GatewayIp));
        Assert.Equal(("h4", "h4"), (On(plan, "load-images"), On(plan, "remove-gateway-ip")));
        Assert.Contains("library/shop:1", plan.Warning!.English, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("h1 h4", true)]
    [InlineData("h4", false)]
    public async Task Repair_RemovalOfAnImageHasStopped_CompletesItIfItHasReachedAMaster(string reached, bool isCompleted)
    {
        var recorded = Bench.Cluster.Spec = Plain with { Images = [Image("shop:1"), Image("shop:2", 3)] };
        var wanted = Plain with { Images = [Image("shop:2", 3)] };
        await StoreAsync(DeploymentKind.ChangeImages, recorded);
        await StoreAsync(DeploymentKind.ChangeImages, wanted, DeploymentStatus.Canceled);
        Have(All, recorded);
        Have(reached, wanted);
        Marks["h1"] = "image-list yes";

        Assert.Equal(isCompleted ? wanted.Images : recorded.Images, (await RepairAsync(4)).Spec.Images);
    }

    [Fact]
    public async Task Repair_MasterLacksAnImageThatCameAfterAStoppedRequest_KeepsIt()
    {
        await StoreAsync(DeploymentKind.ChangeImages, Plain);
        await StoreAsync(DeploymentKind.ChangeImages, Plain with { Images = [Image("shop:2", 3)] }, DeploymentStatus.Canceled);
        var recorded = Bench.Cluster.Spec = Plain with { Images = [Image("shop:1")] };
        await StoreAsync(DeploymentKind.RepairNodes, recorded);
        Have("h2 h3 h4 h5", recorded);
        Marks["h1"] = "image-list yes";

        Assert.Equal(recorded.Images, (await RepairAsync(4)).Spec.Images);
    }

    [Fact]
    public async Task Repair_StoppedRequestHasBroughtAnAddressBack_CompletesIt()
    {
        var wanted = Plain with { GatewayIp = Samples.GatewayIp };
        await StoreAsync(DeploymentKind.ChangeGatewayIp, wanted);
        await StoreAsync(DeploymentKind.ChangeGatewayIp, wanted, DeploymentStatus.Canceled);
        Have("h4", wanted);

        Assert.Equal("h5", On(await RepairAsync(5), "gateway-ip"));
    }

    [Theory]
    [InlineData(true, null)]
    [InlineData(false, Samples.FloatingIp)]
    public async Task Repair_MastersLackTheRecordedAddress_InstallsItUnlessTheyHaveReleasedIt(bool isReleased, string? address)
    {
        Bench.Cluster.Spec = Plain with { FloatingIp = Samples.FloatingIp };
        Marks["h1"] = isReleased ? $"released-floating-ip {Samples.FloatingIp}" : "";

        Assert.Equal(address, (await RepairAsync(1)).Spec.FloatingIp);
    }

    [Fact]
    public async Task Repair_NoNodeHasARecordedImage_DropsItOnlyIfThePanelCouldHaveSentIt()
    {
        Bench.Cluster.Spec = Plain with { Images = [Image("shop:1"), Image("cart:1", 9)] };
        Assert.Equal(Bench.Cluster.Spec.Images, (await RepairAsync(4)).Spec.Images);

        Marks["h1"] = "image-list yes";
        Assert.Equal(Bench.Cluster.Spec.Images, (await RepairAsync(4)).Spec.Images);

        Marks["h2"] = Marks["h3"] = "image-list yes";
        Assert.Equal([Image("cart:1", 9)], (await RepairAsync(4)).Spec.Images!);
    }

    [Fact]
    public async Task Repair_MasterSharesTheGatewayIpUnlikeInTheRecord_LeavesItThere()
    {
        Have(All, Bench.Cluster.Spec = Plain with { GatewayIp = Samples.GatewayIp });

        var plan = await RepairAsync(1);

        Assert.Equal((true, ""), (plan.Spec.WorkloadsOnMasters, On(plan, "remove-gateway-ip")));
    }

    [Theory]
    [InlineData(true, false, true)]
    [InlineData(false, false, false)]
    [InlineData(true, true, false)]
    public async Task Repair_ClusterHasAnotherNode_TakesItOverIfThePanelHasAddedIt(bool isMarked, bool wasRemoved, bool isTaken)
    {
        var worker = Samples.Member(6, NodeRole.Worker);
        Bench.Api.Nodes.Add(new(worker.NodeName, worker.Role, true, "v1.20.2", worker.Address, null, true));
        Marks["h6"] = isMarked ? $"owner {Samples.PanelId} {Samples.ClusterId}" : "";
        await StoreAsync(DeploymentKind.AddNodes, wasRemoved ? Plain with { Members = [.. Plain.Members, worker] } : Plain);

        var plan = await RepairAsync(4);

        Assert.Equal(isTaken ? ["h4", "h5", "h6"] : ["h4", "h5"], plan.Spec.Workers.Select(m => m.NodeName));
        Assert.All(plan.Spec.Workers, m => Assert.NotNull(m.LoadBalancer));
    }
}

using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Plans;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Tests.Plans;

/// <summary>The rules for a drained node, in every kind of plan. All nodes of the cluster can hold the gateway's address.</summary>
public sealed class NodeTurnTests
{
    private static readonly Dictionary<string, (DeploymentKind Kind, Plan Plan)> All = Build();

    public static TheoryData<string> Draining => [.. All.Keys.Where(name => All[name].Plan.Stages.Any(Drains))];

    public static TheoryData<string> Returning => [.. All.Keys.Where(name => All[name].Plan.Stages.Any(Uncordons))];

    [Theory]
    [MemberData(nameof(Draining))]
    public void Plan_DrainedNode_HandsOverItsAddressesBeforeItStopsServing(string name)
    {
        var plan = All[name].Plan;

        Assert.All(SharedIp.All, ip => Assert.True(ip.NodesIn(plan.Spec).Count > 1));
        Assert.Empty(SharedIp.All.SelectMany(ip => plan.Members().SelectMany(node => StopsWith(ip, node, plan))));
    }

    [Theory]
    [MemberData(nameof(Returning))]
    public void Plan_NodeThatReturns_IsVerifiedWithinItsTurn(string name)
    {
        var stages = All[name].Plan.Stages;

        Assert.All(stages.Index().Where(s => Uncordons(s.Item)), uncordon =>
        {
            // A step that drains and uncordons the node itself can only be verified afterwards.
            var verifiesAfter = Drains(uncordon.Item);
            var verification = stages[verifiesAfter ? uncordon.Index + 1 : uncordon.Index - 1];
            Assert.Equal(new VerifyNode().Key, verification.Step);
            Assert.Equal(uncordon.Item.Hosts.Select(h => h.Member), verification.Hosts.Select(h => h.Member));
            Assert.True(verification.WithPrevious, "The next worker of a wave must wait for the verification.");
        });
        Assert.Equal(stages.Count, stages.DistinctBy(s => s.Key).Count());
    }

    // A new kind of plan must either be built for these tests, or be listed here.
    [Fact]
    public void Plans_EveryKind_IsTestedOrDrainsNoNode()
    {
        DeploymentKind[] withoutDrain =
        [
            DeploymentKind.ResetCluster,
            DeploymentKind.CleanHosts,
            DeploymentKind.RenewCertificates,
            DeploymentKind.ChangeApiServerNames,
            DeploymentKind.FreeEtcdSpace,
            DeploymentKind.ChangeEtcdQuota,
            DeploymentKind.RecoverEtcd,
            DeploymentKind.ChangeNodeLabels,
            DeploymentKind.ChangeSettings,
            DeploymentKind.SpreadDns,
            DeploymentKind.ChangeFloatingIp,
            DeploymentKind.ChangeGatewayIp,
            DeploymentKind.SwitchOffFloatingIps,
            DeploymentKind.TestCluster,
            DeploymentKind.RevokeAdminKubeconfig,
            DeploymentKind.RestrictFirewalls,
            DeploymentKind.ChangeImages,
        ];

        Assert.Equal(Enum.GetValues<DeploymentKind>().Except(withoutDrain), All.Values.Select(p => p.Kind).Distinct().Order());
    }

    // Describes each stage that stops the drained node while the node can hold the address.
    private static IEnumerable<string> StopsWith(SharedIp ip, ClusterMember node, Plan plan)
    {
        var canHold = ip.Suits(plan.Spec, node.Role);
        var isDrained = false;
        var hasHandedOver = false;
        foreach (var stage in plan.Stages.Where(s => s.Includes(node)))
        {
            isDrained |= Drains(stage);
            hasHandedOver |= stage.Step == new MoveFloatingIp(ip).Key || stage.Step == new RemoveFloatingIp(ip).Key;
            if (canHold && isDrained && !hasHandedOver && Stops(stage))
            {
                yield return $"{stage.Key}: {node.HostName} keeps {ip.Name}";
            }

            // The address can come back to a node that serves again.
            if (Uncordons(stage))
            {
                isDrained = false;
                hasHandedOver = false;
            }
        }
    }

    private static bool Drains(Stage stage) => stage.Hosts[0].Commands.Any(c => c.Key == DrainNode.Drain.Key);

    private static bool Uncordons(Stage stage) => stage.Effect == StageEffect.Uncordons;

    private static bool Stops(Stage stage) =>
        AllSteps.Catalog.Restarts(stage.Step)
        || stage.Effect is StageEffect.RemovesEtcdMember or StageEffect.DeletesNode or StageEffect.CleansHost;

    private static Dictionary<string, (DeploymentKind Kind, Plan Plan)> Build()
    {
        var spec = PlansWithTransfers.All["create"].Plan.Spec;
        var input = new PlanInput(Samples.ClusterId, spec, null);
        var restart = new MaintenanceWork(new(), null, new(false));
        ClusterMember[] leaving = [spec.ControlPlane.First(), spec.Workers.First()];
        var remaining = new PlanInput(Samples.ClusterId, spec with { Members = [.. spec.Members.Except(leaving)] }, null);
        var upgrade = UpgradeClusterPlan.Build(
            Samples.ClusterId,
            spec,
            [Samples.OtherPackage("v1.32.0")],
            spec.Members.Masters(),
            spec.Members.Workers(),
            new(1, 1),
            new()
        );
        return new(PlansWithTransfers.All)
        {
            ["upgrade only Kubernetes"] = (DeploymentKind.UpgradeCluster, upgrade),
            ["restart"] = (DeploymentKind.MaintainNodes, MaintainNodesPlan.Build(input, spec.Members, restart, new(1, 1))),
            ["remove"] = (DeploymentKind.RemoveNodes, RemoveNodesPlan.Build(remaining, leaving, new())),
        };
    }
}

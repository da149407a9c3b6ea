using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Edits;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Plans;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Tests.Plans;

/// <summary>The plans that move large files, for a cluster with hardening, both floating IPs, an add-on and own images.</summary>
internal static class PlansWithTransfers
{
    private const string Version = Samples.NewVersion;
    private static readonly DrainOptions Drain = new();
    private static readonly WorkerWave Wave = new(1, 1);

    public static IReadOnlyDictionary<string, (DeploymentKind Kind, Plan Plan)> All { get; } = Build();

    private static Dictionary<string, (DeploymentKind, Plan)> Build()
    {
        var spec = Spec(masters: 3, workers: 2);
        var input = Input(spec);
        var nodes = spec.Members;
        var backup = new BackupRequest(BackupOrigin.BeforeUpgrade, spec);
        var parts = new PartsUpdate(nodes, spec.AddOns!, AllowsDowngrade: false, null);
        var network = Upgrades.NetworkSamples.Update();
        var edits = new EditHandling(spec);
        return new()
        {
            ["create"] = (DeploymentKind.CreateCluster, CreateClusterPlan.Build(input)),
            ["create three masters"] = (DeploymentKind.CreateCluster, CreateClusterPlan.Build(Input(Spec(masters: 3, workers: 0)))),
            ["create one master"] = (DeploymentKind.CreateCluster, CreateClusterPlan.Build(Input(Spec(masters: 1, workers: 2)))),
            ["add"] = (DeploymentKind.AddNodes, AddNodesPlan.Build(input, [nodes[0]])),
            ["replace a healthy master"] = (DeploymentKind.ReplaceMaster, Replace(spec, ReplacedMaster.LeavesAfterJoin)),
            ["replace an unhealthy master"] = (DeploymentKind.ReplaceMaster, Replace(spec, ReplacedMaster.LeavesAfterPreparation)),
            ["replace a dead master"] = (DeploymentKind.ReplaceMaster, Replace(spec, ReplacedMaster.LeavesAtOnce)),
            ["rebuild a master"] = (DeploymentKind.RebuildNode, RebuildNodePlan.Build(input, nodes[0], null, Drain, hasRoom: true)),
            ["rebuild a worker"] = (DeploymentKind.RebuildNode, RebuildNodePlan.Build(input, nodes[4], null, Drain)),
            ["repair"] = (DeploymentKind.RepairNodes, RepairNodesPlan.Build(input, nodes)),
            ["upgrade"] = (DeploymentKind.UpgradeCluster, Upgrade(spec, parts)),
            ["add-ons"] = (DeploymentKind.ApplyAddOns, ApplyAddOnsPlan.Build(input, nodes[0], spec.AddOns!, false, isNewPackage: true)),
            ["back up"] = (DeploymentKind.BackUp, BackUpPlan.Build(Samples.ClusterId, backup, nodes[0])),
            ["restore in place"] = (DeploymentKind.Restore, Restore(spec, new() { Kept = [nodes[0]], Cleaned = [.. nodes.Skip(1)] })),
            ["restore onto new masters"] = (
                DeploymentKind.Restore,
                Restore(spec, new() { Added = nodes.Masters(), Cleaned = nodes.Workers() })
            ),
            ["take over"] = (DeploymentKind.TakeOverCluster, TakeOverPlan.Build(input, new(spec, [], []), edits)),
            ["change the runtime"] = (DeploymentKind.ChangeRuntime, ChangeRuntimePlan.Build(input, nodes.Workers(), Wave, Drain)),
            ["update parts"] = (DeploymentKind.UpdateParts, UpdatePartsPlan.Build(input, parts, Wave, Drain)),
            ["update the pod network"] = (DeploymentKind.UpdatePodNetwork, UpdatePodNetworkPlan.Build(input, network, nodes[0], backup)),
        };
    }

    private static ClusterSpec Spec(int masters, int workers) =>
        Samples.Spec(Version, masters, workers) with
        {
            Hardening = new(HardeningLevel.Standard) { KubernetesMinor = 25 },
            FloatingIp = Samples.FloatingIp,
            GatewayIp = Samples.GatewayIp,
            WorkloadsOnMasters = true,
            AddOns = [new("shop", [])],
            Images = [FakeImageStore.Image("shop:1.0")],
        };

    private static PlanInput Input(ClusterSpec spec) => new(Samples.ClusterId, spec, Samples.Package(Version));

    private static Plan Replace(ClusterSpec spec, ReplacedMaster order)
    {
        var without = spec with { Members = [.. spec.Members.Skip(1)] };
        var after = without with { Members = [.. without.Members, Samples.Member(6, NodeRole.ControlPlane)] };
        return ReplaceMasterPlan.Build(Input(without), Input(after), spec.Members[0], Drain, order);
    }

    private static Plan Upgrade(ClusterSpec spec, PartsUpdate parts) =>
        UpgradeClusterPlan.Build(
            Samples.ClusterId,
            spec,
            [Samples.OtherPackage("v1.32.0"), Samples.OtherPackage("v1.33.0")],
            spec.Members.Masters(),
            spec.Members.Workers(),
            Wave,
            Drain,
            backsUp: true,
            parts: parts
        );

    private static Plan Restore(ClusterSpec spec, RestoredNodes nodes) =>
        RestorePlan.Build(Input(spec), spec, new(Guid.Empty, Samples.ClusterId, spec.Name, BackupOrigin.Imported), spec, nodes);
}

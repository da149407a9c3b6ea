using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Steps;

/// <summary>MetalLB has the panel's pool and announces it. The remedy creates what is missing, and keeps ranges that were edited.</summary>
internal sealed class AddressPoolPart : NodePart
{
    public override string Key => "address-pool";

    public override Message Name => MetalLbMessages.Pool;

    public override bool IsOfCluster => true;

    public override bool IsOn(ClusterSpec spec, ClusterMember node) =>
        node.Role == NodeRole.ControlPlane && spec.LoadBalancerIps is not null;

    public override string Test(ClusterSpec spec, ClusterMember node) =>
        ConfigureAddressPool.Script("test-address-pool", spec, replace: false);

    public override PartFault? Explain(string word, string details) =>
        word switch
        {
            "missing" => new(MetalLbMessages.PoolMissing(details.Split(' '))),
            "uninstalled" => new(MetalLbMessages.Uninstalled) { NeedsOwner = true },
            _ => null,
        };

    public override IReadOnlyList<PlannedCommand> PlanRemedy(ClusterSpec spec, ClusterMember node) =>
        [
            Remedy.Plan(
                MetalLbMessages.ApplyPool(MetalLb.Pool(spec)),
                ConfigureAddressPool.Script("configure-address-pool", spec, replace: false),
                minutes: 5
            ),
        ];
}

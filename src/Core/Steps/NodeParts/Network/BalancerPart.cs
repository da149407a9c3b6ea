using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.LoadBalancing;

namespace ClusterPanel.Core.Steps;

/// <summary>A worker's load balancer probes the masters, and an API server answers through it. Its remedy is a restart.</summary>
internal sealed class BalancerPart : NodePart
{
    public override string Key => "load-balancer";

    public override Message Name => NodePartMessages.Balancer;

    public override bool IsOn(ClusterSpec spec, ClusterMember node) => spec.HasLoadBalancer(node);

    public override string Test(ClusterSpec spec, ClusterMember node) =>
        ShellScript.Text("test-balancer", ("UNIT", ApiLoadBalancer.Unit), ("ENDPOINT", $"{spec.VirtualIp}:{spec.ApiServerPort}"));

    public override PartFault? Explain(string word, string details) =>
        word switch
        {
            "stalled" => new(NodePartMessages.BalancerStalled),
            "unanswered" => new(NodePartMessages.BalancerUnanswered(details)) { CanFollowFromOtherNodes = true },
            _ => null,
        };

    public override IReadOnlyList<PlannedCommand> PlanRemedy(ClusterSpec spec, ClusterMember node) =>
        [Remedy.Plan(NodePartMessages.Restart(Name), $"systemctl restart {ApiLoadBalancer.Unit}", minutes: 3)];
}

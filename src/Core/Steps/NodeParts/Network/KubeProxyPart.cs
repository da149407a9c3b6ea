using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Networking;

namespace ClusterPanel.Core.Steps;

/// <summary>kube-proxy passes its health check, and a Service answers. The remedy replaces its pod, which writes all rules again.</summary>
internal sealed class KubeProxyPart : NodePart
{
    public override string Key => "kube-proxy";

    public override Message Name => "kube-proxy";

    public override TimeSpan Recovery => TimeSpan.FromSeconds(45);

    public override bool IsOn(ClusterSpec spec, ClusterMember node) => !spec.WithoutKubeProxy;

    public override string Test(ClusterSpec spec, ClusterMember node) =>
        ShellScript.Text("test-kube-proxy", ("ADDRESS", Ipv4Networks.Parse(spec.ServiceSubnet).AddressAt(1)));

    public override PartFault? Explain(string word, string details) =>
        word switch
        {
            "unhealthy" => new(NodePartMessages.FailsHealthCheck(Name)),
            "unanswered" => new(NodePartMessages.ServiceUnanswered(details)) { CanFollowFromOtherNodes = true },
            _ => null,
        };

    public override IReadOnlyList<PlannedCommand> PlanRemedy(ClusterSpec spec, ClusterMember node) =>
        NodePods.PlanReplacement(Remedy, spec, node, Name, "^kube-system kube-proxy-");

    public override async Task RemedyAsync(StepContext context, IReadOnlyList<PartFault> faults) =>
        await context.ChangeAsync(Remedy, await context.HealthyControlPlaneAsync());
}

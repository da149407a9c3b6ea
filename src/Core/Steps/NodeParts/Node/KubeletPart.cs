using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>kubelet passes its own health check, which includes its loop for pods. Its remedy is a restart.</summary>
internal sealed class KubeletPart : NodePart
{
    public override string Key => "kubelet";

    public override Message Name => "kubelet";

    public override bool RebuildCanHelp => true;

    public override bool IsOn(ClusterSpec spec, ClusterMember node) => true;

    public override string Test(ClusterSpec spec, ClusterMember node) => ShellScript.Text("test-kubelet");

    public override PartFault? Explain(string word, string details) =>
        word == "unhealthy" ? new(NodePartMessages.FailsHealthCheck(Name)) { ExplainsLaterParts = true } : null;

    public override IReadOnlyList<PlannedCommand> PlanRemedy(ClusterSpec spec, ClusterMember node) =>
        [Remedy.Plan(NodePartMessages.Restart(Name), """systemctl restart kubelet""", minutes: 3)];
}

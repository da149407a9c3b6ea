using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>keepalived runs its check, so the node can take an address over. Its remedy is a restart.</summary>
internal sealed class KeepalivedPart(SharedIp ip) : NodePart
{
    public override string Key => $"{ip.Name}-unit";

    public override Message Name => NodePartMessages.Keepalived(ip.Text);

    public override bool IsOn(ClusterSpec spec, ClusterMember node) => ip.IsSharedBy(spec, node);

    public override string Test(ClusterSpec spec, ClusterMember node) => ShellScript.Text("test-keepalived", ("NAME", ip.Name));

    public override PartFault? Explain(string word, string details) =>
        word == "stalled" ? new(NodePartMessages.KeepalivedStalled(ip.Text)) : null;

    public override IReadOnlyList<PlannedCommand> PlanRemedy(ClusterSpec spec, ClusterMember node) =>
        [Remedy.Plan(NodePartMessages.Restart(Name), $"systemctl restart {ip.Unit}")];
}

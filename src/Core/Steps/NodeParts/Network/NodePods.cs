using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Kubeadm;

namespace ClusterPanel.Core.Steps;

/// <summary>The pods that DaemonSets run on a node.</summary>
internal static class NodePods
{
    /// <param name="pattern">A regular expression for a line with a pod's namespace, its name, and the host's paths that it mounts.</param>
    public static PlannedCommand[] PlanReplacement(
        ChangeCommand command,
        ClusterSpec spec,
        ClusterMember node,
        Message part,
        string pattern
    )
    {
        var script = KubeadmText.NodeScript("replace-node-pods", node, ("PATTERN", pattern));
        return [ApiReady.Plan(spec).OnAnyMaster(), command.Plan(NodePartMessages.ReplacePod(part), script, minutes: 3).OnAnyMaster()];
    }
}

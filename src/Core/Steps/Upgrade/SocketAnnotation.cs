using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Runtime;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Restores the annotation in which kubeadm keeps the socket of a node's container runtime. A Node that kubelet has registered again lacks
/// it, and <c>kubeadm upgrade</c> stops there. A restored one can name the runtime that the node had before.
/// </summary>
internal static class SocketAnnotation
{
    private static readonly CheckCommand IsAnnotated = new("socket", expected: "");
    private static readonly ChangeCommand Annotate = new("annotate-socket");

    /// <summary>The commands, for plans. They run on a master.</summary>
    public static IEnumerable<PlannedCommand> Plan(ClusterSpec spec, IReadOnlyList<ClusterMember> members)
    {
        var find = ShellScript.Text(
            "nodes-without-socket",
            ("KUBECTL", KubeadmText.Kubectl),
            ("SELECTOR", members is [var only] ? $" --field-selector metadata.name={only.NodeName}" : ""),
            ("IS_DOCKER", spec.Runtime == RuntimeKind.Docker ? 1 : 0),
            ("NODES", string.Join(' ', members.Select(m => m.NodeName)))
        );
        var annotation = "kubeadm.alpha.kubernetes.io/cri-socket=" + ContainerRuntimes.Of(spec).Socket(spec.Version);
        var check = ShellScript.Text("socket-annotation-state", ("FIND", find));
        var change = ShellScript.Text("annotate-socket", ("FIND", find), ("KUBECTL", KubeadmText.Kubectl), ("ANNOTATION", annotation));
        return
        [
            IsAnnotated.Plan(NodeStepMessages.CheckSocket, check).OnAnyMaster(),
            Annotate.Plan(NodeStepMessages.AnnotateSocket, change).OnAnyMaster(),
        ];
    }

    /// <summary>Annotates the Nodes that need it.</summary>
    public static async Task RestoreAsync(StepContext context, ClusterMember master)
    {
        // Without the first check, the log would call a step up to date that has just changed something else.
        if (!await context.HoldsAsync(IsAnnotated, master))
        {
            await context.EnsureAsync(IsAnnotated, Annotate, master);
        }
    }
}

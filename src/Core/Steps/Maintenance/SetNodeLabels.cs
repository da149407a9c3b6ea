using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Sets labels and taints of a node, and removes others. The argument is the change, as <see cref="NodeLabels"/> reads it. If it is empty,
/// the node gets those that users have chosen for it, or for all masters.
/// </summary>
internal sealed class SetNodeLabels : IStep<string>
{
    private static readonly CheckCommand HasLabels = new("labels");
    private static readonly ChangeCommand SetLabels = new("set-labels");

    public string Key => "node-labels";

    public Message Title => MaintenanceStepMessages.SetNodeLabelsTitle;

    public string DefaultArguments(PlanInput input) => "";

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target, string arguments)
    {
        var labels = arguments.Length > 0 ? NodeLabels.Read(arguments) : MasterWorkloads.LabelsOf(input.Spec, target);
        return
        [
            ApiReady.Plan(input.Spec).OnAnyMaster(),
            HasLabels
                .Plan(
                    NodeStepMessages.CheckLabels,
                    KubeadmText.NodeScript(
                        "node-labels-state",
                        target,
                        ("LABELS", string.Join(' ', labels.Where(l => l.Effect is null))),
                        ("TAINTS", string.Join(' ', labels.Where(l => l.Effect is not null).Select(InState)))
                    )
                )
                .OnAnyMaster(),
            PlanSet(target, labels),
        ];
    }

    public async Task RunAsync(StepContext context)
    {
        var master = await context.HealthyControlPlaneAsync();
        await context.EnsureAsync(HasLabels, SetLabels, master);
    }

    private static PlannedCommand PlanSet(ClusterMember target, IReadOnlyList<NodeLabel> labels)
    {
        var (names, taints) = (
            labels.Where(l => l.Effect is null).ToList(),
            labels.Where(l => l.Effect is not null).ToLookup(l => l.IsRemoved)
        );
        var lines = new List<string>();
        if (names.Count > 0)
        {
            lines.Add($"{KubeadmText.Kubectl} label --overwrite node {target.NodeName} {string.Join(' ', names)}");
        }

        if (taints[false].Any())
        {
            lines.Add($"{KubeadmText.Kubectl} taint --overwrite node {target.NodeName} {string.Join(' ', taints[false])}");
        }

        if (taints[true].Any())
        {
            // kubectl refuses to remove a taint that the node does not have.
            lines.Add(KubeadmText.NodeScript("remove-taints", target, ("TAINTS", string.Join(' ', taints[true].Select(t => t.Name)))));
        }

        return SetLabels.Plan(NodeStepMessages.SetLabels(target, labels), string.Join('\n', lines)).OnAnyMaster();
    }

    // "gpu:NoSchedule=true", so that a taint can be compared like a label.
    private static string InState(NodeLabel taint) => taint.IsRemoved ? taint.ToString() : $"{taint.Name}={taint.Value}";
}

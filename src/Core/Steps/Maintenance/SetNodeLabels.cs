using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Sets labels and taints of a node, and removes others. The argument is the change, as <see cref="NodeLabels"/> reads it. If it is empty,
/// the node gets those that users have chosen for it.
/// </summary>
public sealed class SetNodeLabels : IStep<string>
{
    private const string CheckKey = "labels",
        SetKey = "set-labels";

    /// <inheritdoc/>
    public string Key => "node-labels";

    /// <inheritdoc/>
    public Message Title => MaintenanceStepMessages.SetNodeLabelsTitle;

    /// <inheritdoc/>
    public string DefaultArguments(PlanInput input) => "";

    /// <inheritdoc/>
    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target, string arguments)
    {
        var labels = NodeLabels.Read(arguments.Length > 0 ? arguments : target.Labels);
        return
        [
            ApiReady.Command(input.Spec.ApiServerPort),
            PlannedCommand.Read(
                CheckKey,
                NodeStepMessages.CheckLabels,
                ShellScript.Text(
                    "node-labels-state",
                    ("KUBECTL", KubeadmText.Kubectl),
                    ("NODE", target.NodeName),
                    ("LABELS", string.Join(' ', labels.Where(l => l.Effect is null))),
                    ("TAINTS", string.Join(' ', labels.Where(l => l.Effect is not null).Select(InState)))
                )
            ) with
            {
                OnControlPlane = true,
            },
            Set(target, labels),
        ];
    }

    /// <inheritdoc/>
    public async Task RunAsync(StepContext context, CancellationToken cancellationToken)
    {
        var master = await FindMasterAsync(context, cancellationToken);
        await CheckChangeVerify.RunAsync(context, CheckKey, "right", SetKey, cancellationToken, master);
    }

    // While a cluster is created, a master's own API server can be the only one.
    private static async Task<ClusterMember> FindMasterAsync(StepContext context, CancellationToken cancellationToken)
    {
        try
        {
            if (context.Target.Role == NodeRole.ControlPlane && (await context.TryReadAsync(ApiReady.Key, cancellationToken)).Succeeded)
            {
                return context.Target;
            }
        }
        catch (HostException)
        {
            // The others know its Node as well.
        }

        return await context.HealthyControlPlaneAsync(cancellationToken);
    }

    private static PlannedCommand Set(ClusterMember target, IReadOnlyList<NodeLabel> labels)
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
            lines.Add(
                ShellScript.Text(
                    "remove-taints",
                    ("KUBECTL", KubeadmText.Kubectl),
                    ("NODE", target.NodeName),
                    ("TAINTS", string.Join(' ', taints[true].Select(t => t.Name)))
                )
            );
        }

        return PlannedCommand.Change(SetKey, NodeStepMessages.SetLabels(target, labels), string.Join('\n', lines)) with
        {
            OnControlPlane = true,
        };
    }

    // "gpu:NoSchedule=true", so that a taint can be compared like a label.
    private static string InState(NodeLabel taint) => taint.IsRemoved ? taint.ToString() : $"{taint.Name}={taint.Value}";
}

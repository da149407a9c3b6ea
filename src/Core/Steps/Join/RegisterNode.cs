using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Registers the Node of a member again if somebody deleted it. kubelet registers only when it starts. On masters, the step also restores
/// the labels and taints that kubeadm sets, and on all nodes those that users have chosen.
/// </summary>
/// <remarks>
/// Labels and taints: kubeadm's phase mark-control-plane
/// (https://kubernetes.io/docs/reference/setup-tools/kubeadm/implementation-details/).
/// </remarks>
public sealed class RegisterNode : IStep
{
    private const string LabelsKey = "labels",
        RoleLabel = "node-role.kubernetes.io/";

    /// <inheritdoc/>
    public string Key => "register-node";

    /// <inheritdoc/>
    public Message Title => NodeStepMessages.RegisterNodeTitle;

    /// <summary>Prints the Node's name, or nothing if the host has none.</summary>
    internal static PlannedCommand Node(ClusterMember target) =>
        PlannedCommand.Read(
            "node",
            NodeStepMessages.CheckNode,
            $"{KubeadmText.Kubectl} get node {target.NodeName} -o name --ignore-not-found"
        ) with
        {
            OnControlPlane = true,
        };

    /// <inheritdoc/>
    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            ApiReady.Command(input.Spec.ApiServerPort),
            Node(target),
            PlannedCommand.Change("restart-kubelet", NodeStepMessages.RestartKubeletToRegister, "systemctl restart kubelet"),
            .. target.Role == NodeRole.ControlPlane ? new[] { Labels(target), Mark(input.Spec, target) } : [],
            .. SocketAnnotation.Commands(input.Spec, [target]),
        ];

    /// <inheritdoc/>
    public async Task RunAsync(StepContext context, CancellationToken cancellationToken)
    {
        var master = await context.HealthyControlPlaneAsync(cancellationToken);
        if (await context.ReadAsync("node", cancellationToken, master) is { Length: > 0 } node)
        {
            await context.SayAsync(NodeStepMessages.NodeRegistered(node), cancellationToken);
        }
        else
        {
            await context.ChangeAsync("restart-kubelet", cancellationToken);
            await context.UntilAsync(
                new Wait(NodeStepMessages.NodeRegistration, TimeSpan.FromMinutes(1), NodeStepMessages.KubeletCannotRegister),
                async token => await context.ReadAsync("node", token, master) is { Length: > 0 } ? null : NodeStepMessages.NodeMissing,
                cancellationToken
            );
        }

        // kubelet may have registered the Node again before, when an earlier step started it.
        if (
            context.Target.Role == NodeRole.ControlPlane
            && !(await context.ReadAsync(LabelsKey, cancellationToken, master)).Contains(RoleLabel, StringComparison.Ordinal)
        )
        {
            await context.ChangeAsync("mark", cancellationToken, master);
        }

        await SocketAnnotation.RestoreAsync(context, master, cancellationToken);
    }

    private static PlannedCommand Labels(ClusterMember target) =>
        PlannedCommand.Read(
            LabelsKey,
            NodeStepMessages.CheckMarked,
            $"{KubeadmText.Kubectl} get node {target.NodeName} -o 'jsonpath={{.metadata.labels}}'"
        ) with
        {
            OnControlPlane = true,
        };

    // Label and taint were renamed. 1.20 to 1.23 have both labels, 1.24 has both taints.
    private static PlannedCommand Mark(ClusterSpec spec, ClusterMember target)
    {
        var version = spec.Version;
        List<string> labels = [],
            taints = [];
        if (!version.IsAtLeast(1, 24))
        {
            labels.Add("node-role.kubernetes.io/master=");
        }

        if (version.IsAtLeast(1, 20))
        {
            labels.Add("node-role.kubernetes.io/control-plane=");
        }

        if (!version.IsAtLeast(1, 25))
        {
            taints.Add("node-role.kubernetes.io/master=:NoSchedule");
        }

        if (version.IsAtLeast(1, 24))
        {
            taints.Add("node-role.kubernetes.io/control-plane=:NoSchedule");
        }

        var script = $"{KubeadmText.Kubectl} label --overwrite node {target.NodeName} {string.Join(' ', labels)}";
        var wanted = OwnConfiguration.MasterTaints(spec) ?? taints;
        if (wanted.Count > 0)
        {
            script +=
                $"\n{KubeadmText.Kubectl} taint --overwrite node {target.NodeName} {string.Join(' ', wanted.Select(ShellText.Quote))}";
        }

        return PlannedCommand.Change("mark", NodeStepMessages.MarkAsMaster(target), script) with
        {
            OnControlPlane = true,
        };
    }
}

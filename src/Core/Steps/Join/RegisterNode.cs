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
internal sealed class RegisterNode : IStep
{
    public static readonly ReadCommand<string?> FindNode = new("node", name => name == "" ? null : name);
    private static readonly ChangeCommand RestartKubelet = new("restart-kubelet");
    private static readonly ReadCommand<bool> HasRole = new("labels", labels =>
        labels.Contains("node-role.kubernetes.io/", StringComparison.Ordinal)
    );
    private static readonly ChangeCommand Mark = new("mark");

    public string Key => "register-node";

    public Message Title => NodeStepMessages.RegisterNodeTitle;

    public bool Restarts => true;

    /// <summary>Prints the Node's name, or nothing if the host has none.</summary>
    public static PlannedCommand PlanFindNode(ClusterMember target) =>
        FindNode
            .Plan(NodeStepMessages.CheckNode, $"{KubeadmText.Kubectl} get node {target.NodeName} -o name --ignore-not-found")
            .OnAnyMaster();

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            ApiReady.Plan(input.Spec).OnAnyMaster(),
            PlanFindNode(target),
            RestartKubelet.Plan(NodeStepMessages.RestartKubeletToRegister, """systemctl restart kubelet"""),
            .. target.Role == NodeRole.ControlPlane ? new[] { PlanHasRole(target), PlanMark(input.Spec, target) } : [],
            .. SocketAnnotation.Plan(input.Spec, [target]),
        ];

    public async Task RunAsync(StepContext context)
    {
        var master = await context.HealthyControlPlaneAsync();
        if (await context.ReadAsync(FindNode, master) is { } node)
        {
            await context.SayAsync(NodeStepMessages.NodeRegistered(node));
        }
        else
        {
            await context.ChangeAsync(RestartKubelet);
            await UntilRegisteredAsync(context, master, TimeSpan.FromMinutes(1));
        }

        // kubelet may have registered the Node again before, when an earlier step started it.
        if (context.Target.Role == NodeRole.ControlPlane && !await context.ReadAsync(HasRole, master))
        {
            await context.ChangeAsync(Mark, master);
        }

        await SocketAnnotation.RestoreAsync(context, master);
    }

    /// <summary>Waits until a master finds the target's Node. Needs <see cref="PlanFindNode"/>.</summary>
    public static Task UntilRegisteredAsync(StepContext context, ClusterMember master, TimeSpan limit) =>
        context.UntilAsync(new Wait(NodeStepMessages.NodeRegistration, limit, NodeStepMessages.KubeletCannotRegister), async () =>
            await context.ReadAsync(FindNode, master) is not null ? null : NodeStepMessages.NodeMissing
        );

    private static PlannedCommand PlanHasRole(ClusterMember target) =>
        HasRole
            .Plan(NodeStepMessages.CheckMarked, $"{KubeadmText.Kubectl} get node {target.NodeName} -o 'jsonpath={{.metadata.labels}}'")
            .OnAnyMaster();

    private static PlannedCommand PlanMark(ClusterSpec spec, ClusterMember target) =>
        Mark.Plan(NodeStepMessages.MarkAsMaster(target), MarkScript(spec, target)).OnAnyMaster();

    // The label was renamed. 1.20 to 1.23 have both.
    public static string MarkScript(ClusterSpec spec, ClusterMember target)
    {
        var version = spec.Version;
        List<string> labels = [];
        if (!version.IsAtLeast(1, 24))
        {
            labels.Add("node-role.kubernetes.io/master=");
        }

        if (version.IsAtLeast(1, 20))
        {
            labels.Add("node-role.kubernetes.io/control-plane=");
        }

        var script = $"{KubeadmText.Kubectl} label --overwrite node {target.NodeName} {string.Join(' ', labels)}";
        var wanted = MasterWorkloads.InitialTaints(spec);
        if (wanted.Count > 0)
        {
            script +=
                $"\n{KubeadmText.Kubectl} taint --overwrite node {target.NodeName} {string.Join(' ', wanted.Select(ShellText.Quote))}";
        }

        return script;
    }
}

using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Upgrades;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Cordons a node and evicts its pods through a healthy master. Respects PodDisruptionBudgets unless the user selects
/// otherwise.
/// </summary>
internal sealed class DrainNode : IStep<DrainOptions>
{
    public static readonly ChangeCommand Cordon = new("cordon");
    public static readonly ChangeCommand Drain = new("drain");
    public static readonly ReadCommand ListPods = new("drained-pods");
    public static readonly ReadCommand ListBudgets = new("budgets");

    public string Key => "drain-node";

    public Message Title => MaintenanceStepMessages.DrainNodeTitle;

    public StepPhase? PhaseIn(DeploymentKind kind) =>
        kind switch
        {
            DeploymentKind.RemoveNodes => StepPhase.Drain,
            DeploymentKind.ReplaceMaster or DeploymentKind.RebuildNode => StepPhase.Remove,
            _ => null,
        };

    public StageEffect Effect => StageEffect.Drains;

    public DrainOptions DefaultArguments(PlanInput input) => new();

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target, DrainOptions arguments) =>
        [
            ApiReady.Plan(input.Spec).OnAnyMaster(),
            .. NodeTwin.Plan(input, target),
            RegisterNode.PlanFindNode(target),
            Cordon.Plan(NodeStepMessages.CordonNode(target), $"{KubeadmText.Kubectl} cordon {target.NodeName}").OnAnyMaster(),
            ListPods.Plan(DrainMessages.ListPods, KubeadmText.NodeScript("drained-pods", target)).OnAnyMaster(),
            Drain
                .Plan(
                    arguments.Force ? NodeStepMessages.DeletePods(target) : NodeStepMessages.EvictPods(target, arguments.Minutes),
                    KubeadmText.NodeScript(
                        "evict-pods",
                        target,
                        DrainText.Policy(input.Spec.Version.Minor),
                        ("REMOVE", arguments.Force ? "delete" : "evict"),
                        ("STAYS", input.Spec.Members.Any(m => m.HostId == target.HostId) ? "yes" : "no"),
                        ("NOWHERE", NodeDrain.DnsHasNoPlace)
                    ),
                    minutes: arguments.Minutes,
                    input: DrainMessages.PodsToEvict
                )
                .OnAnyMaster(),
            .. arguments.Force ? [] : new[] { PlanBudgets },
        ];

    private static PlannedCommand PlanBudgets { get; } =
        ListBudgets
            .Plan(NodeStepMessages.ReadBlockingBudgets, ShellScript.Text("disruption-budgets", ("KUBECTL", KubeadmText.Kubectl)))
            .OnAnyMaster();

    /// <summary>The nodes that this step drains in a plan, unless it is forced.</summary>
    public static IReadOnlyList<ClusterMember> EvictedIn(Plan plan) =>
        [
            .. plan
                .Stages.Where(s => s.Effect == StageEffect.Drains)
                .SelectMany(s => s.Hosts)
                .Where(h => h.Commands.Contains(PlanBudgets))
                .Select(h => h.Member),
        ];

    public async Task RunAsync(StepContext context)
    {
        var master = await context.HealthyControlPlaneAsync();
        if (await NodeTwin.OwnsAsync(context, master))
        {
            return;
        }

        if (await context.ReadAsync(RegisterNode.FindNode, master) is null)
        {
            await context.SayAsync(NodeStepMessages.NodeGoneBeforeDrain);
            return;
        }

        await context.ChangeAsync(Cordon, master);
        var wait = new Wait(NodeStepMessages.PodEviction(context.Target), context.TimeLimit(Drain), DrainMessages.PodsHaveNotLeft);
        await context.UntilAsync(wait, new NodeDrain(context, master).ContinueAsync);
    }
}

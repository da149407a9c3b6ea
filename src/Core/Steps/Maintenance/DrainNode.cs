using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Cordons a node and evicts its pods with kubectl drain on a healthy master. Respects PodDisruptionBudgets unless the user selects
/// otherwise.
/// </summary>
internal sealed class DrainNode : IStep<DrainOptions>
{
    private const int MaximumBudgets = 100;

    // A namespace, a slash and a name.
    private const int MaximumWordLength = 63 + 1 + 253;

    public static readonly ChangeCommand Cordon = new("cordon");
    public static readonly ChangeCommand Drain = new("drain");
    private static readonly ReadCommand ListBudgets = new("budgets");

    public string Key => "drain-node";

    public Message Title => MaintenanceStepMessages.DrainNodeTitle;

    public StageEffect Effect => StageEffect.Drains;

    public DrainOptions DefaultArguments(PlanInput input) => new();

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target, DrainOptions arguments) =>
        [
            ApiReady.Plan(input.Spec).OnAnyMaster(),
            .. NodeTwin.Plan(input, target),
            RegisterNode.PlanFindNode(target),
            Cordon.Plan(NodeStepMessages.CordonNode(target), $"{KubeadmText.Kubectl} cordon {target.NodeName}").OnAnyMaster(),
            // Drains in several short commands, because each holds the master's lock. A stopped kubelet terminates no pods, so a forced
            // drain does not wait for pods whose grace period is over.
            Drain
                .Plan(
                    arguments.Force ? NodeStepMessages.DeletePods(target) : NodeStepMessages.EvictPods(target, arguments.Minutes),
                    DrainScript(input.Spec.Version, target.NodeName, arguments.Force),
                    minutes: arguments.Minutes
                )
                .OnAnyMaster(),
            .. arguments.Force ? [] : new[] { PlanBudgets },
        ];

    // kubectl 1.18 added the flags of a forced drain, and 1.20 renamed --delete-local-data.
    private static string DrainScript(KubernetesVersion version, string node, bool isForced)
    {
        if (isForced && !version.IsAtLeast(1, 18))
        {
            return ShellScript.Text("delete-pods", ("KUBECTL", KubeadmText.Kubectl), ("NODE", node));
        }

        var emptyDir = version.IsAtLeast(1, 20) ? "--delete-emptydir-data" : "--delete-local-data";
        var force = isForced ? " --force --disable-eviction --skip-wait-for-delete-timeout=1" : "";
        return $"{KubeadmText.Kubectl} drain {node} --ignore-daemonsets {emptyDir} --timeout=20s{force}";
    }

    // kubectl names the pods that it cannot evict, but not the PodDisruptionBudgets that block it.
    private static PlannedCommand PlanBudgets { get; } =
        ListBudgets
            .Plan(NodeStepMessages.ReadBlockingBudgets, ShellScript.Text("disruption-budgets", ("KUBECTL", KubeadmText.Kubectl)))
            .OnAnyMaster();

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
        var wait = new Wait(NodeStepMessages.PodEviction(context.Target), context.TimeLimit(Drain), NodeStepMessages.EvictionBlockedOrSlow);
        await context.UntilAsync(wait, async () =>
        {
            try
            {
                await context.ChangeAsync(Drain, master);
                return null;
            }
            catch (CommandFailedException e) when (e.ExitCode == 1)
            {
                return Message.Join(" ", [await BudgetsAsync(context, master), .. e.LastLines.TakeLast(2)]).English.Trim();
            }
        });
    }

    private static async Task<Message> BudgetsAsync(StepContext context, ClusterMember master)
    {
        if (context.Arguments<DrainOptions>().Force)
        {
            return "";
        }

        var result = await context.TryReadAsync(ListBudgets, master);
        try
        {
            return HostAnswer.Read(master.HostName, NodeStepMessages.BudgetList, result.Output, Explain);
        }
        catch (HostAnswerException e)
        {
            // The list only explains the wait, so the drain continues without it.
            return e.Reason;
        }
    }

    private static Message Explain(string budgets) =>
        Message.Join(
            " ",
            budgets
                .Split('\n')
                .Select(l => l.Split(' '))
                .Where(w => w is [_, "0", _, _])
                .Take(MaximumBudgets)
                .Select(b => b.Select(w => HostAnswer.Text(NodeStepMessages.BudgetWord, w, MaximumWordLength)).ToList())
                .Select(w => NodeStepMessages.BudgetBlocksEviction(w[0], w[2], w[3]))
        );
}

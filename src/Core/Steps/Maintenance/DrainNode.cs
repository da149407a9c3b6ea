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
public sealed class DrainNode : IStep<DrainOptions>
{
    private const int MaximumBudgets = 100;

    // A namespace, a slash and a name.
    private const int MaximumWordLength = 63 + 1 + 253;

    /// <inheritdoc/>
    public string Key => "drain-node";

    /// <inheritdoc/>
    public Message Title => MaintenanceStepMessages.DrainNodeTitle;

    /// <inheritdoc/>
    public StageEffect Effect => StageEffect.Drains;

    /// <inheritdoc/>
    public DrainOptions DefaultArguments(PlanInput input) => new();

    /// <inheritdoc/>
    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target, DrainOptions arguments) =>
        [
            ApiReady.Command(input.Spec.ApiServerPort),
            .. NodeTwin.Read(input, target),
            RegisterNode.Node(target),
            PlannedCommand.Change("cordon", NodeStepMessages.CordonNode(target), $"{KubeadmText.Kubectl} cordon {target.NodeName}") with
            {
                OnControlPlane = true,
            },
            // Drains in several short commands, because each holds the master's lock. A stopped kubelet terminates no pods, so a forced
            // drain does not wait for pods whose grace period is over.
            PlannedCommand.Change(
                "drain",
                arguments.Force ? NodeStepMessages.DeletePods(target) : NodeStepMessages.EvictPods(target, arguments.Minutes),
                Drain(input.Spec.Version, target.NodeName, arguments.Force)
            ) with
            {
                OnControlPlane = true,
                Timeout = TimeSpan.FromMinutes(arguments.Minutes),
            },
            .. arguments.Force ? [] : new[] { Budgets },
        ];

    // kubectl 1.18 added the flags of a forced drain, and 1.20 renamed --delete-local-data.
    private static string Drain(KubernetesVersion version, string node, bool isForced)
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
    private static PlannedCommand Budgets { get; } =
        PlannedCommand.Read(
            "budgets",
            NodeStepMessages.ReadBlockingBudgets,
            ShellScript.Text("disruption-budgets", ("KUBECTL", KubeadmText.Kubectl))
        ) with
        {
            OnControlPlane = true,
        };

    /// <inheritdoc/>
    public async Task RunAsync(StepContext context, CancellationToken cancellationToken)
    {
        var master = await context.HealthyControlPlaneAsync(cancellationToken);
        if (await NodeTwin.OwnsAsync(context, master, cancellationToken))
        {
            return;
        }

        if ((await context.ReadAsync("node", cancellationToken, master)).Length == 0)
        {
            await context.SayAsync(NodeStepMessages.NodeGoneBeforeDrain, cancellationToken);
            return;
        }

        await context.ChangeAsync("cordon", cancellationToken, master);
        var wait = new Wait(
            NodeStepMessages.PodEviction(context.Target),
            context.TimeLimit("drain"),
            NodeStepMessages.EvictionBlockedOrSlow
        );
        await context.UntilAsync(
            wait,
            async token =>
            {
                try
                {
                    await context.ChangeAsync("drain", token, master);
                    return null;
                }
                catch (CommandFailedException e) when (e.ExitCode == 1)
                {
                    return Message.Join(" ", [await BudgetsAsync(context, master, token), .. e.LastLines.TakeLast(2)]).English.Trim();
                }
            },
            cancellationToken
        );
    }

    private static async Task<Message> BudgetsAsync(StepContext context, ClusterMember master, CancellationToken cancellationToken)
    {
        if (context.Arguments<DrainOptions>().Force)
        {
            return "";
        }

        var result = await context.TryReadAsync("budgets", cancellationToken, master);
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

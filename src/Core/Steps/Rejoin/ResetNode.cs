using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Cleans a host that joins again. It loses its pods, its identity, etcd's data and its pod network. Its record, its runtime and the
/// owner's files stay, and the steps of a join correct the panel's own files.
/// </summary>
/// <param name="leaving">The nodes that the plan's spec no longer has.</param>
internal sealed class ResetNode(params IReadOnlyList<ClusterMember> leaving) : IStep
{
    private static readonly BackgroundCommand Reset = new("reset");
    private static readonly CheckCommand IsUnused = new("leftover", expected: "");

    public string Key => "reset-node";

    public Message Title => CleanupMessages.ResetNodeTitle;

    public StepPhase? PhaseIn(DeploymentKind kind) => kind == DeploymentKind.Restore ? StepPhase.Prepare : StepPhase.Remove;

    public StageEffect Effect => StageEffect.CleansHost;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            .. CleanHost.PlanBeginning(input.Spec),
            Reset.Plan(
                CleanupMessages.ResetNode,
                ShellScript.Text(
                    "reset-node",
                    ("REMOVE_NODE", HostRestore.Functions + "\n" + HostRestore.RemoveNode(target.Role, "save-for-rejoin")),
                    ("NETWORK_FUNCTIONS", ClusterNetwork.Functions(input.Spec, leaving))
                ),
                minutes: 15
            ),
            IsUnused.Plan(HostStepMessages.ListLeftovers, ShellScript.Text("left-of-node")),
        ];

    public async Task RunAsync(StepContext context)
    {
        if (!await CleanHost.IsOursAsync(context) || !await CleanHost.BeginAsync(context))
        {
            return;
        }

        await CleanHost.DeleteAsync(context, Reset);
        if (await context.WhyNotAsync(IsUnused) is { } left)
        {
            throw context.Failure(HostStepMessages.HostNotCleanYet, left);
        }
    }
}

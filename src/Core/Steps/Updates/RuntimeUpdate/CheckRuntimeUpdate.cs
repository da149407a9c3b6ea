using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>Lets a host refuse <see cref="UpdateRuntime"/> before any node is drained.</summary>
internal sealed class CheckRuntimeUpdate : IStep<RuntimeUpdateOptions>
{
    // The check counts as a change, because it unpacks the programs.
    private static readonly ChangeCommand Check = new("check");

    public string Key => "check-runtime-update";

    public Message Title => RuntimeUpdateMessages.CheckTitle;

    public StepImpact Impact => StepImpact.Prepares;

    public RuntimeUpdateOptions DefaultArguments(PlanInput input) => new();

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target, RuntimeUpdateOptions arguments) =>
        [
            Check.Plan(
                RuntimeUpdateMessages.Check,
                ShellScript.Text("check-runtime-update", UpdateRuntime.Arguments(input, arguments)),
                minutes: 5
            ),
        ];

    public Task RunAsync(StepContext context) => context.ChangeAsync(Check);
}

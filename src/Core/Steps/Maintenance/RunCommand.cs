using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Runs a user's command on the host, in the background. The panel cannot know its postcondition, so the exit code decides. If the host
/// restarts in the middle, the command runs again, and otherwise never.
/// </summary>
internal sealed class RunCommand : IStep<CommandOptions>
{
    // The host ends the command at its time limit. Otherwise it would keep the host's lock, and nothing else could run there.
    private const int MinutesToEnd = 2;

    private static readonly BackgroundCommand Run = new("run");

    public string Key => "run-command";

    public Message Title => MaintenanceStepMessages.RunCommandTitle;

    public bool Restarts => true;

    public CommandOptions DefaultArguments(PlanInput input) => new("true");

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target, CommandOptions arguments) =>
        [
            Run.Plan(
                MaintenanceStepMessages.RunCommand(arguments.Minutes),
                ShellScript.Text("run-command", ("COMMAND", arguments.Text), ("MINUTES", arguments.Minutes)),
                minutes: arguments.Minutes + MinutesToEnd
            ),
        ];

    public Task RunAsync(StepContext context) => context.RunInBackgroundAsync(Run);
}

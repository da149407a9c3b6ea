using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Runs a user's command on the host, in the background. The panel cannot know its postcondition, so the exit code decides. If the host
/// restarts in the middle, the command runs again, and otherwise never.
/// </summary>
public sealed class RunCommand : IStep<CommandOptions>
{
    private const string RunKey = "run";

    // The host ends the command at its time limit. Otherwise it would keep the host's lock, and nothing else could run there.
    private const int MinutesToEnd = 2;

    /// <inheritdoc/>
    public string Key => "run-command";

    /// <inheritdoc/>
    public Message Title => MaintenanceStepMessages.RunCommandTitle;

    /// <inheritdoc/>
    public CommandOptions DefaultArguments(PlanInput input) => new("true");

    /// <inheritdoc/>
    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target, CommandOptions arguments) =>
        [
            PlannedCommand.Background(
                RunKey,
                MaintenanceStepMessages.RunCommand(arguments.Minutes),
                ShellScript.Text("run-command", ("COMMAND", arguments.Text), ("MINUTES", arguments.Minutes)),
                arguments.Minutes + MinutesToEnd
            ),
        ];

    /// <inheritdoc/>
    public Task RunAsync(StepContext context, CancellationToken cancellationToken) =>
        context.RunInBackgroundAsync(RunKey, cancellationToken);
}

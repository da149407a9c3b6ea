using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Runtime;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Installs the package's container runtime and configures it for the cluster. An existing runtime is used if it fits, but never
/// reconfigured, because others may need it.
/// </summary>
internal sealed class InstallContainerRuntime : IStep
{
    private static readonly ReadCommand<(RuntimeState Is, string Text)> State = new("runtime", line => (Parse(line), line));
    private static readonly ChangeCommand Install = new("install-runtime");
    private static readonly ChangeCommand Restart = new("restart-runtime");

    private enum RuntimeState
    {
        NeedsInstallation,
        NeedsRestart,
        Foreign,
        Right,
    }

    public string Key => "container-runtime";

    public Message Title => HostStepMessages.InstallContainerRuntimeTitle;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target)
    {
        var runtime = ContainerRuntimes.Of(input.Spec);
        return
        [
            State.Plan(HostStepMessages.CheckRuntime(runtime), StateScript(runtime, input)),
            Install.Plan(
                HostStepMessages.InstallRuntime(runtime, input),
                ShellScript.Text("install-runtime", ("INSTALL", runtime.Install(input)), ("RUNTIME", runtime.Unit)),
                minutes: 3
            ),
            Restart.Plan(HostStepMessages.RestartRuntime(runtime), ShellScript.Text("restart-runtime", ("RUNTIME", runtime.Unit))),
        ];
    }

    /// <summary>Prints "right", or what does not fit the cluster.</summary>
    public static string StateScript(IContainerRuntime runtime, PlanInput input) =>
        ShellScript.Text("runtime-state", ("PROGRAM", runtime.Program), ("MARK", runtime.Mark()), ("JUDGE", runtime.Judge(input)));

    public async Task RunAsync(StepContext context)
    {
        var runtime = ContainerRuntimes.Of(context.Spec);
        var state = await context.ReadAsync(State);
        if (state.Is == RuntimeState.Foreign)
        {
            throw context.Failure(
                HostStepMessages.RuntimeUnusable(runtime),
                HostStepMessages.RuntimeDoesNotFit(runtime, context.Spec, state.Text["foreign ".Length..]),
                FailureKind.Configuration
            );
        }

        if (state.Is == RuntimeState.Right)
        {
            await context.SayAsync(HostStepMessages.RuntimeFits(runtime));
            return;
        }

        // After a change of the runtime, a restore relies on the one that the host has.
        if (state.Is == RuntimeState.NeedsInstallation && context.Input.Package.Manifest.Runtime != context.Spec.Runtime)
        {
            var why = HostStepMessages.RuntimeDoesNotFit(runtime, context.Spec, state.Text);
            throw context.Failure(HostStepMessages.RuntimeUnusable(runtime), why, FailureKind.Configuration);
        }

        await context.ChangeAsync(state.Is == RuntimeState.NeedsRestart ? Restart : Install);
        await context.UntilAsync(new Wait(runtime.Name, TimeSpan.FromSeconds(60), HostStepMessages.RuntimeStartsSlowly), async () =>
            await context.ReadAsync(State) is (not RuntimeState.Right, var why) ? why : null
        );
    }

    private static RuntimeState Parse(string line) =>
        line switch
        {
            "right" => RuntimeState.Right,
            _ when line.StartsWith("foreign", StringComparison.Ordinal) => RuntimeState.Foreign,
            // An installation would not help, and only lose the settings.
            _ when line.StartsWith("without CNI", StringComparison.Ordinal) => RuntimeState.NeedsRestart,
            _ when line.StartsWith("no response", StringComparison.Ordinal) => RuntimeState.NeedsRestart,
            _ => RuntimeState.NeedsInstallation,
        };
}

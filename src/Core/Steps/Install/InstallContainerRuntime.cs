using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Runtime;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Installs the package's container runtime and configures it for the cluster. An existing runtime is used if it fits, but never
/// reconfigured, because others may need it.
/// </summary>
public sealed class InstallContainerRuntime : IStep
{
    // Outputs of the check after which an installation would not help, and only lose the settings.
    private static readonly string[] NeedsRestart = ["without CNI", "no response"];

    /// <inheritdoc/>
    public string Key => "container-runtime";

    /// <inheritdoc/>
    public Message Title => HostStepMessages.InstallContainerRuntimeTitle;

    /// <inheritdoc/>
    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target)
    {
        var runtime = ContainerRuntimes.Of(input.Spec);
        return
        [
            PlannedCommand.Read(
                "runtime",
                HostStepMessages.CheckRuntime(runtime),
                ShellScript.Text("runtime-state", ("PROGRAM", runtime.Program), ("MARK", runtime.Mark()), ("JUDGE", runtime.Judge(input)))
            ),
            PlannedCommand.Change(
                "install-runtime",
                HostStepMessages.InstallRuntime(runtime, input),
                ShellScript.Text("install-runtime", ("INSTALL", runtime.Install(input)), ("RUNTIME", runtime.Unit))
            ) with
            {
                Timeout = TimeSpan.FromMinutes(3),
            },
            PlannedCommand.Change(
                "restart-runtime",
                HostStepMessages.RestartRuntime(runtime),
                ShellScript.Text("restart-runtime", ("RUNTIME", runtime.Unit))
            ),
        ];
    }

    /// <inheritdoc/>
    public async Task RunAsync(StepContext context, CancellationToken cancellationToken)
    {
        var runtime = ContainerRuntimes.Of(context.Spec);
        var state = await context.ReadAsync("runtime", cancellationToken);
        if (state.StartsWith("foreign", StringComparison.Ordinal))
        {
            throw new CommandFailedException(
                context.Target.HostName,
                HostStepMessages.RuntimeUnusable(runtime),
                1,
                HostStepMessages.RuntimeDoesNotFit(runtime, context.Spec, state[8..]),
                FailureKind.Configuration
            );
        }

        if (state == "right")
        {
            await context.SayAsync(HostStepMessages.RuntimeFits(runtime), cancellationToken);
            return;
        }

        await context.ChangeAsync(
            Array.Exists(NeedsRestart, n => state.StartsWith(n, StringComparison.Ordinal)) ? "restart-runtime" : "install-runtime",
            cancellationToken
        );
        await context.UntilAsync(
            new Wait(runtime.Name, TimeSpan.FromSeconds(60), HostStepMessages.RuntimeStartsSlowly),
            async token =>
            {
                var current = await context.ReadAsync("runtime", token);
                return current == "right" ? null : current;
            },
            cancellationToken
        );
    }
}

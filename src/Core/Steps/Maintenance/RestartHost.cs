using System.Text;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Restarts a host once, always or only if it needs it, and waits until it responds again. The host remembers the deployment and its
/// boot ID, so that neither a lost connection nor a retry restarts it twice.
/// </summary>
public sealed class RestartHost : IStep<RestartOptions>
{
    private const string StateKey = "restart-state";
    private const string RestartKey = "restart";
    private const string Restarting = "restarting";
    private const string Restarted = "restarted";
    private const string Needed = "needed: ";
    private const int MaximumStateLength = 500;

    // Servers with much memory need many minutes to start.
    private static readonly Wait ForHost = new(
        MaintenanceStepMessages.HostBack,
        TimeSpan.FromMinutes(20),
        MaintenanceStepMessages.HostStartsSlowly
    );

    /// <inheritdoc/>
    public string Key => "restart-host";

    /// <inheritdoc/>
    public Message Title => MaintenanceStepMessages.RestartHostTitle;

    /// <inheritdoc/>
    public RestartOptions DefaultArguments(PlanInput input) => new(OnlyIfNeeded: true);

    /// <inheritdoc/>
    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target, RestartOptions arguments)
    {
        var isMaster = target.Role == NodeRole.ControlPlane;
        return
        [
            .. isMaster ? [ApiReady.Command(input.Spec.ApiServerPort), EnterMaintenance.ReadMembers] : Array.Empty<PlannedCommand>(),
            PlannedCommand.Read(StateKey, MaintenanceStepMessages.CheckRestart, ShellScript.Text("restart-state")) with
            {
                Input = MaintenanceStepMessages.DeploymentId,
                Timeout = TimeSpan.FromMinutes(2),
            },
            PlannedCommand.Change(
                RestartKey,
                isMaster ? MaintenanceStepMessages.RestartMaster : MaintenanceStepMessages.RestartHost,
                ShellScript.Text("restart-host", ("HAND_OVER", isMaster ? EtcdText.HandOver : ":"))
            ) with
            {
                Input = MaintenanceStepMessages.DeploymentId,
            },
        ];
    }

    /// <inheritdoc/>
    public async Task RunAsync(StepContext context, CancellationToken cancellationToken)
    {
        var state = await StateAsync(context, cancellationToken);
        if (state is not (Restarting or Restarted))
        {
            if (!state.StartsWith(Needed, StringComparison.Ordinal) && context.Arguments<RestartOptions>().OnlyIfNeeded)
            {
                await context.SayAsync(MaintenanceStepMessages.RestartNotNeeded, cancellationToken);
                return;
            }

            // Again, because the drain and the command may have taken hours.
            await EnterMaintenance.WaitForOtherMastersAsync(context, cancellationToken);
            await context.SayAsync(MaintenanceStepMessages.Restarting(state), cancellationToken);
            await context.ChangeAsync(RestartKey, cancellationToken, input: Id(context));
        }

        await context.UntilAsync(
            ForHost,
            async token =>
            {
                try
                {
                    return await StateAsync(context, token) == Restarted ? null : MaintenanceStepMessages.HostShutsDown;
                }
                catch (HostException e) when (e.Kind is FailureKind.Network or FailureKind.Busy)
                {
                    return e.Reason;
                }
            },
            cancellationToken
        );
        await context.SayAsync(MaintenanceStepMessages.HostRestarted, cancellationToken);
    }

    private static async Task<string> StateAsync(StepContext context, CancellationToken cancellationToken)
    {
        var result = await context.TryReadAsync(StateKey, cancellationToken, input: Id(context));
        return result.Succeeded
            ? HostAnswer.Read(context.Target.HostName, MaintenanceStepMessages.RestartState, result.Output, Parse)
            : throw new CommandFailedException(
                context.Target.HostName,
                MaintenanceStepMessages.CheckRestart,
                result.ExitCode,
                result.LastLines(5)
            );
    }

    internal static string Parse(string output) =>
        HostAnswer.Text(MaintenanceStepMessages.RestartReason, output.Split('\n', 2)[0].Trim(), MaximumStateLength);

    private static byte[] Id(StepContext context) => Encoding.ASCII.GetBytes($"{context.DeploymentId}\n");
}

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
internal sealed class RestartHost : IStep<RestartOptions>
{
    private const int MaxStateLength = 500;

    private static readonly ReadCommand<(RestartState Is, string Text)> State = new("restart-state", Parse);
    private static readonly ChangeCommand Restart = new("restart");

    // Servers with much memory need many minutes to start.
    private static readonly Wait ForHost = new(
        MaintenanceStepMessages.HostBack,
        TimeSpan.FromMinutes(20),
        MaintenanceStepMessages.HostStartsSlowly
    );

    public enum RestartState
    {
        NotNeeded,
        Needed,
        Restarting,
        Restarted,
    }

    public string Key => "restart-host";

    public Message Title => MaintenanceStepMessages.RestartHostTitle;

    public bool Restarts => true;

    public RestartOptions DefaultArguments(PlanInput input) => new(OnlyIfNeeded: true);

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target, RestartOptions arguments)
    {
        var isMaster = target.Role == NodeRole.ControlPlane;
        return
        [
            .. isMaster ? [ApiReady.Plan(input.Spec).OnAnyMaster(), EnterMaintenance.PlanMembers] : Array.Empty<PlannedCommand>(),
            State.Plan(
                MaintenanceStepMessages.CheckRestart,
                ShellScript.Text("restart-state"),
                minutes: 2,
                input: MaintenanceStepMessages.DeploymentId
            ),
            Restart.Plan(
                isMaster ? MaintenanceStepMessages.RestartMaster : MaintenanceStepMessages.RestartHost,
                ShellScript.Text("restart-host", ("HAND_OVER", isMaster ? EtcdText.HandOver : ":")),
                input: MaintenanceStepMessages.DeploymentId
            ),
        ];
    }

    public async Task RunAsync(StepContext context)
    {
        var id = Encoding.ASCII.GetBytes($"{context.DeploymentId}\n");
        var (state, text) = await context.ReadAsync(State, input: id);
        if (state is not (RestartState.Restarting or RestartState.Restarted))
        {
            if (state != RestartState.Needed && context.Arguments<RestartOptions>().OnlyIfNeeded)
            {
                await context.SayAsync(MaintenanceStepMessages.RestartNotNeeded);
                return;
            }

            // Again, because the drain and the command may have taken hours.
            await EnterMaintenance.WaitForOtherMastersAsync(context);
            await context.SayAsync(MaintenanceStepMessages.Restarting(text));
            await context.ChangeAsync(Restart, input: id);
        }

        await context.UntilAsync(ForHost, async () =>
        {
            try
            {
                return await context.ReadAsync(State, input: id) is (RestartState.Restarted, _)
                    ? null
                    : MaintenanceStepMessages.HostShutsDown;
            }
            catch (HostException e) when (e.Kind is FailureKind.Network or FailureKind.Busy)
            {
                return e.Reason;
            }
        });
        await context.SayAsync(MaintenanceStepMessages.HostRestarted);
    }

    // A reason follows the colon.
    public static (RestartState Is, string Text) Parse(string line) =>
        (HostAnswer.Word<RestartState>(line.Split(':')[0]), HostAnswer.Text(MaintenanceStepMessages.RestartReason, line, MaxStateLength));
}

using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Hands the floating IP to another master before work on this one. Nothing has to be undone: keepalived runs again at once, and takes the
/// address only if the new holder fails.
/// </summary>
internal sealed class MoveFloatingIp : IStep
{
    private static readonly CheckCommand IsElsewhere = new("elsewhere");
    private static readonly ChangeCommand HandOver = new("hand-over");

    public string Key => "move-floating-ip";

    public Message Title => FloatingIpMessages.MoveTitle;

    public StepPhase? PhaseIn(DeploymentKind kind) => StepPhase.OfNextStage;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            IsElsewhere.Plan(FloatingIpMessages.CheckHolder, ShellScript.Text("floating-ip-elsewhere")),
            HandOver.Plan(FloatingIpMessages.HandOver, $"systemctl restart {Keepalived.Unit}"),
            InstallFloatingIp.PlanResponds(input.Spec),
        ];

    public async Task RunAsync(StepContext context)
    {
        if (await context.HoldsAsync(IsElsewhere))
        {
            await context.SayAsync(HostStepMessages.AlreadyUpToDate);
            return;
        }

        await context.ChangeAsync(HandOver);
        await context.UntilAsync(InstallFloatingIp.ForTheApi, InstallFloatingIp.Responds);
        if (!await context.HoldsAsync(IsElsewhere))
        {
            throw context.Failure(FloatingIpMessages.MoveTitle, FloatingIpMessages.NobodyTookIt);
        }
    }
}

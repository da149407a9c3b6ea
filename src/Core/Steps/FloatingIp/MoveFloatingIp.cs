using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Hands an address to another node before work on this one. Nothing has to be undone: keepalived runs again at once, and takes the
/// address only if the new holder fails.
/// </summary>
internal sealed class MoveFloatingIp(SharedIp ip) : IStep
{
    private static readonly CheckCommand IsElsewhere = new("elsewhere");
    private static readonly ChangeCommand HandOver = new("hand-over");

    public string Key => $"move-{ip.Name}";

    public Message Title => FloatingIpMessages.MoveTitle(ip.Text);

    public StepPhase? PhaseIn(DeploymentKind kind) => StepPhase.OfNextStage;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            IsElsewhere.Plan(FloatingIpMessages.CheckHolder, ShellScript.Text("floating-ip-elsewhere", ("NAME", ip.Name))),
            HandOver.Plan(FloatingIpMessages.HandOver, $"systemctl restart {ip.Unit}"),
            InstallFloatingIp.PlanResponds(ip, input.Spec),
        ];

    public async Task RunAsync(StepContext context)
    {
        if (await context.HoldsAsync(IsElsewhere))
        {
            await context.SayAsync(HostStepMessages.AlreadyUpToDate);
            return;
        }

        await context.ChangeAsync(HandOver);
        await context.UntilAsync(InstallFloatingIp.ForAResponse, InstallFloatingIp.Responds);
        if (!await context.HoldsAsync(IsElsewhere))
        {
            throw context.Failure(Title, FloatingIpMessages.NobodyTookIt);
        }
    }
}

using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;

namespace ClusterPanel.Core.Steps;

/// <summary>Uncordons a node after its maintenance, if <see cref="EnterMaintenance"/> has cordoned it.</summary>
internal sealed class UncordonNode : IStep
{
    private static readonly ReadCommand<CordonState> State = new("cordon-state", HostAnswer.Word<CordonState>);
    private static readonly ChangeCommand Uncordon = new("uncordon");

    private enum CordonState
    {
        Cordoned,
        Marked,
        Schedulable,
    }

    public string Key => "uncordon-node";

    public Message Title => MaintenanceStepMessages.UncordonNodeTitle;

    public StageEffect Effect => StageEffect.Uncordons;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            ApiReady.Plan(input.Spec).OnAnyMaster(),
            State
                .Plan(
                    MaintenanceStepMessages.CheckCordon,
                    KubeadmText.NodeScript("cordon-state", target, ("MARK", MaintenanceLimits.CordonMark))
                )
                .OnAnyMaster(),
            Uncordon
                .Plan(
                    MaintenanceStepMessages.UncordonNode(target),
                    KubeadmText.NodeScript("uncordon-node", target, ("MARK", MaintenanceLimits.CordonMark))
                )
                .OnAnyMaster(),
        ];

    public async Task RunAsync(StepContext context)
    {
        var master = await context.HealthyControlPlaneAsync();
        var state = await context.ReadAsync(State, master);
        if (state != CordonState.Marked)
        {
            await context.SayAsync(
                state == CordonState.Schedulable ? HostStepMessages.AlreadyUpToDate : MaintenanceStepMessages.NodeStaysCordoned
            );
            return;
        }

        await context.ChangeAsync(Uncordon, master);
        await context.UntilAsync(
            new Wait(MaintenanceStepMessages.NodeSchedulable, TimeSpan.FromMinutes(1), MaintenanceStepMessages.ApiServerBusy),
            async () => await context.ReadAsync(State, master) == CordonState.Schedulable ? null : MaintenanceStepMessages.StillCordoned
        );
    }
}

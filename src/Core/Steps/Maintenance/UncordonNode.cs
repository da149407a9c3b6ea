using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;

namespace ClusterPanel.Core.Steps;

/// <summary>Uncordons a node after its maintenance, if <see cref="EnterMaintenance"/> has cordoned it.</summary>
public sealed class UncordonNode : IStep
{
    private const string StateKey = "cordon-state";
    private const string Marked = "marked";
    private const string Schedulable = "schedulable";

    /// <inheritdoc/>
    public string Key => "uncordon-node";

    /// <inheritdoc/>
    public Message Title => MaintenanceStepMessages.UncordonNodeTitle;

    /// <inheritdoc/>
    public StageEffect Effect => StageEffect.Uncordons;

    /// <inheritdoc/>
    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            ApiReady.Command(input.Spec.ApiServerPort),
            PlannedCommand.Read(
                StateKey,
                MaintenanceStepMessages.CheckCordon,
                ShellScript.Text(
                    "cordon-state",
                    ("MARK", EnterMaintenance.Mark),
                    ("KUBECTL", KubeadmText.Kubectl),
                    ("NODE", target.NodeName)
                )
            ) with
            {
                OnControlPlane = true,
            },
            PlannedCommand.Change(
                "uncordon",
                MaintenanceStepMessages.UncordonNode(target),
                ShellScript.Text(
                    "uncordon-node",
                    ("KUBECTL", KubeadmText.Kubectl),
                    ("NODE", target.NodeName),
                    ("MARK", EnterMaintenance.Mark)
                )
            ) with
            {
                OnControlPlane = true,
            },
        ];

    /// <inheritdoc/>
    public async Task RunAsync(StepContext context, CancellationToken cancellationToken)
    {
        var master = await context.HealthyControlPlaneAsync(cancellationToken);
        var state = await context.ReadAsync(StateKey, cancellationToken, master);
        if (state != Marked)
        {
            await context.SayAsync(
                state == Schedulable ? HostStepMessages.AlreadyUpToDate : MaintenanceStepMessages.NodeStaysCordoned,
                cancellationToken
            );
            return;
        }

        await context.ChangeAsync("uncordon", cancellationToken, master);
        await context.UntilAsync(
            new Wait(MaintenanceStepMessages.NodeSchedulable, TimeSpan.FromMinutes(1), MaintenanceStepMessages.ApiServerBusy),
            async token => await context.ReadAsync(StateKey, token, master) == Schedulable ? null : MaintenanceStepMessages.StillCordoned,
            cancellationToken
        );
    }
}

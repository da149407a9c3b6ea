using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Moves the pods of the cluster's DNS away from a master before its control plane restarts. Afterwards, nothing would replace them until
/// a controller manager and a scheduler are elected. The master is cordoned only meanwhile.
/// </summary>
public sealed class MoveDnsPods : IStep
{
    internal const string CordonKey = "cordon",
        UncordonKey = "uncordon";

    private const string PodsKey = "dns-pods";

    /// <inheritdoc/>
    public string Key => "move-dns-pods";

    /// <inheritdoc/>
    public Message Title => UpgradeStepMessages.MoveDnsPodsTitle;

    /// <inheritdoc/>
    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            ApiReady.Command(input.Spec.ApiServerPort),
            PlannedCommand.Read(
                PodsKey,
                UpgradeStepMessages.ListDnsPods(target),
                $"{KubeadmText.Kubectl} -n kube-system get pods -l k8s-app=kube-dns "
                    + $"--field-selector spec.nodeName={target.NodeName} -o name"
            ) with
            {
                OnControlPlane = true,
            },
            Cordon(target),
            Uncordon(target),
        ];

    /// <inheritdoc/>
    public async Task RunAsync(StepContext context, CancellationToken cancellationToken)
    {
        var master = await context.HealthyControlPlaneAsync(cancellationToken);
        if (await context.ReadAsync(PodsKey, cancellationToken, master) == "")
        {
            await context.SayAsync(UpgradeStepMessages.NoDnsPods, cancellationToken);
        }
        else
        {
            await context.ChangeAsync(CordonKey, cancellationToken, master);
        }

        // Also without pods, because the panel may have stopped after it had moved them.
        await context.ChangeAsync(UncordonKey, cancellationToken, master);
    }

    /// <inheritdoc/>
    public async Task AfterStopAsync(StepContext context, CancellationToken cancellationToken) =>
        await context.ChangeAsync(UncordonKey, cancellationToken, await context.HealthyControlPlaneAsync(cancellationToken));

    internal static PlannedCommand Cordon(ClusterMember target) =>
        PlannedCommand.Change(CordonKey, UpgradeStepMessages.CordonForUpgrade(target), Script("cordon-for-upgrade", target)) with
        {
            OnControlPlane = true,
            Timeout = TimeSpan.FromMinutes(5),
        };

    internal static PlannedCommand Uncordon(ClusterMember target) =>
        PlannedCommand.Change(UncordonKey, UpgradeStepMessages.UncordonAfterUpgrade(target), Script("uncordon-after-upgrade", target)) with
        {
            OnControlPlane = true,
        };

    private static string Script(string name, ClusterMember target) =>
        ShellScript.Text(name, ("KUBECTL", KubeadmText.Kubectl), ("NODE", target.NodeName), ("MARK", EnterMaintenance.Mark));
}

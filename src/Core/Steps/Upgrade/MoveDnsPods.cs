using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Kubeadm;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Moves the pods of the cluster's DNS away from a master before its control plane restarts. Afterwards, nothing would replace them until
/// a controller manager and a scheduler are elected. The master is cordoned only meanwhile.
/// </summary>
internal sealed class MoveDnsPods : IStep
{
    public static readonly ChangeCommand Uncordon = new("uncordon");
    private static readonly CheckCommand HasNoPods = new("dns-pods", expected: "");

    public string Key => "move-dns-pods";

    public Message Title => UpgradeStepMessages.MoveDnsPodsTitle;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            ApiReady.Plan(input.Spec).OnAnyMaster(),
            HasNoPods
                .Plan(
                    UpgradeStepMessages.ListDnsPods(target),
                    $"{KubeadmText.Kubectl} -n kube-system get pods -l k8s-app=kube-dns "
                        + $"--field-selector spec.nodeName={target.NodeName} -o name"
                )
                .OnAnyMaster(),
            PlanCordon(target),
            PlanUncordon(target),
        ];

    public async Task RunAsync(StepContext context)
    {
        var master = await context.HealthyControlPlaneAsync();
        if (await context.HoldsAsync(HasNoPods, master))
        {
            await context.SayAsync(UpgradeStepMessages.NoDnsPods);
        }
        else
        {
            await context.ChangeAsync(DrainNode.Cordon, master);
        }

        // Also without pods, because the panel may have stopped after it had moved them.
        await context.ChangeAsync(Uncordon, master);
    }

    public async Task AfterStopAsync(StepContext context) => await context.ChangeAsync(Uncordon, await context.HealthyControlPlaneAsync());

    public static PlannedCommand PlanCordon(ClusterMember target) =>
        DrainNode.Cordon.Plan(UpgradeStepMessages.CordonForUpgrade(target), Script("cordon-for-upgrade", target), minutes: 5).OnAnyMaster();

    public static PlannedCommand PlanUncordon(ClusterMember target) =>
        Uncordon.Plan(UpgradeStepMessages.UncordonAfterUpgrade(target), Script("uncordon-after-upgrade", target)).OnAnyMaster();

    private static string Script(string name, ClusterMember target) =>
        KubeadmText.NodeScript(name, target, ("MARK", MaintenanceLimits.CordonMark));
}

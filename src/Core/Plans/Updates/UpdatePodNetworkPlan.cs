using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Steps;
using ClusterPanel.Core.Upgrades;

namespace ClusterPanel.Core.Plans;

/// <summary>Updates the pod network one node at a time, workers first. After a failure or a stop, all nodes go back.</summary>
internal static class UpdatePodNetworkPlan
{
    private const string RollBack = "roll-back-network";

    /// <param name="input">The cluster with the package of the new network.</param>
    /// <param name="update">What changes.</param>
    /// <param name="master">A master that responds.</param>
    /// <param name="backup">The backup that comes first, or null.</param>
    public static Plan Build(PlanInput input, NetworkUpdate update, ClusterMember master, BackupRequest? backup)
    {
        var plan = new PlanBuilder(input);
        var all = input.Spec.Members;
        if (backup is not null)
        {
            plan.For(new(input.ClusterId, backup.Spec, null)).BackUp(backup, master);
        }

        plan.SendPackageTo(all, withPrograms: false);
        plan.Run(new ImportImages()).On(all);
        plan.FreeDisks(all);
        plan.Then().Run(new TryPodTraffic()).On(all);
        plan.Then().Run(new ChangeNetworkObjects(), NetworkScripts.Forward(update)).On(master).UndoneBy(RollBack);
        plan.Then().Run(new ReplaceNetworkPod(), NetworkScripts.Of(update)).On([.. all.Workers(), .. all.Masters()]).StartsWave(new(1, 1));
        plan.Then().Run(new SettleNetwork(goesBack: false), NetworkScripts.Finish(update)).On(master);
        plan.Then().Run(new SettleNetwork(goesBack: true), NetworkScripts.Back(update)).On(master).Named(RollBack);
        var difference = update.Difference();
        return plan.Build(DeploymentKind.UpdatePodNetwork.Text(input.Spec.Name)) with
        {
            Difference = difference.Length > 0 ? difference : null,
        };
    }
}

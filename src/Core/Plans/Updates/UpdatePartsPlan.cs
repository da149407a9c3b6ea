using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Plans;

/// <summary>
/// Updates the runtime node by node, and then the add-ons. Workers come first, because a failure costs least there. An upgrade has the same
/// stages in each node's turn.
/// </summary>
internal static class UpdatePartsPlan
{
    public static Plan Build(PlanInput input, PartsUpdate update, WorkerWave wave, DrainOptions drain)
    {
        var (plan, all, workers) = (new PlanBuilder(input), input.Spec.Members, update.Nodes.Workers());
        plan.SendPackageTo(all);
        plan.Run(new ImportImages()).On(all);
        plan.CheckRuntimes(update);

        plan.Then(mayPause: true)
            .Run(new EnterMaintenance(), new MaintenanceLimits(wave.MaxUnavailable))
            .On(workers)
            .StartsWave(wave)
            .Cordons();
        plan.MoveFrom(SharedIp.Gateway, workers);
        plan.UpdateWorkers(update, wave, drain);
        plan.Run(new VerifyNode()).On(workers);
        plan.Run(new UncordonNode()).On(workers);

        foreach (var master in update.Nodes.Masters())
        {
            var listsWith = $"lists-with-{master.HostName}";
            plan.Then(mayPause: true).Unlist(master).UndoneBy(listsWith);
            plan.UpdateMaster(master, update, drain);
            plan.Run(new VerifyNode()).InTurnOf(master);
            plan.Run(new UncordonNode()).InTurnOf(master);
            plan.Then().ListAllMasters().Named(listsWith);
        }

        plan.ThenSpreadDns().When(update.Nodes.Count > 0);
        plan.UpdateAddOns(update, optional: false);
        plan.Then().FreeDisks(all);
        return plan.Build(DeploymentKind.UpdateParts.Text(input.Spec.Name));
    }

    public static void CheckRuntimes(this PlanBuilder plan, PartsUpdate update) =>
        plan.Run(new CheckRuntimeUpdate(), new RuntimeUpdateOptions(update.AllowsDowngrade)).On(update.Nodes);

    /// <summary>Within a wave of cordoned workers.</summary>
    public static void UpdateWorkers(this PlanBuilder plan, PartsUpdate update, WorkerWave wave, DrainOptions drain)
    {
        plan.Run(new DrainNode(), drain).On(update.Nodes.Workers()).AtOnce(wave.AtOnce);
        plan.Run(new UpdateRuntime(), new RuntimeUpdateOptions(update.AllowsDowngrade)).On(update.Nodes.Workers()).AtOnce(wave.AtOnce);
    }

    /// <summary>While the load balancers skip the master. It stays cordoned.</summary>
    public static void UpdateMaster(this PlanBuilder plan, ClusterMember master, PartsUpdate update, DrainOptions drain)
    {
        // The pods of a single node have no other place.
        var drains = plan.Input.Spec.Members.Count > 1;
        plan.Then().Run(new EnterMaintenance()).InTurnOf(master).Cordons().When(drains);
        plan.MoveFrom(SharedIp.Gateway, master).Suffixed($"-runtime-{master.HostName}");
        plan.Run(new DrainNode(), drain).InTurnOf(master).When(drains);
        plan.Run(new UpdateRuntime(), new RuntimeUpdateOptions(update.AllowsDowngrade)).InTurnOf(master);
    }

    /// <summary>It overwrites nothing that the owner has changed in them.</summary>
    public static void UpdateAddOns(this PlanBuilder plan, PartsUpdate update, bool optional) =>
        plan.ThenApply(update.AddOns, plan.Input.Spec.ControlPlane.First(), overwrite: false, optional);
}

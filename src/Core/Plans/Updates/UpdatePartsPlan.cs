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
        var plan = new PlanBuilder(input);
        var all = input.Spec.Members;
        var work = plan.RuntimeWork(update, drain) with { MayPause = true };
        plan.SendPackageTo(all);
        plan.Run(new ImportImages()).On(all);
        plan.CheckRuntimes(update);

        plan.ThenWaveOf(update.Nodes.Workers(), wave, work with { Limits = new(wave.MaxUnavailable) });
        foreach (var master in update.Nodes.Masters())
        {
            plan.ThenTurnOf(master, work).GatewayMove.Named(GatewayMoveKey(master));
        }

        plan.ThenSpreadDns().When(update.Nodes.Count > 0);
        plan.UpdateAddOns(update, optional: false);
        plan.Then().FreeDisks(all);
        return plan.Build(DeploymentKind.UpdateParts.Text(input.Spec.Name));
    }

    public static void CheckRuntimes(this PlanBuilder plan, PartsUpdate update) =>
        plan.Run(new CheckRuntimeUpdate(), new RuntimeUpdateOptions(update.AllowsDowngrade)).On(update.Nodes);

    /// <summary>The turn of a node whose runtime is updated.</summary>
    public static TurnWork RuntimeWork(this PlanBuilder plan, PartsUpdate update, DrainOptions drain)
    {
        // The pods of a single node have no other place.
        var drains = plan.Input.Spec.Members.Count > 1;
        return new()
        {
            Limits = drains ? new() : null,
            Drain = drains ? drain : null,
            Change = turn => turn.Add(plan.UpdateRuntime(update)),
        };
    }

    public static StageBuilder UpdateRuntime(this PlanBuilder plan, PartsUpdate update) =>
        plan.Run(new UpdateRuntime(), new RuntimeUpdateOptions(update.AllowsDowngrade));

    /// <summary>The key names the runtime, because an upgrade moves the address again before it replaces kubelet.</summary>
    public static string GatewayMoveKey(ClusterMember master) => $"move-gateway-ip-runtime-{master.HostName}";

    /// <summary>Applies the package's add-ons without overwriting what the owner has changed in their objects.</summary>
    public static void UpdateAddOns(this PlanBuilder plan, PartsUpdate update, bool optional) =>
        plan.ThenApply(update.AddOns, plan.Input.Spec.ControlPlane.First(), overwrite: false, optional);
}

using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Plans;

/// <summary>
/// Maintains nodes: first the masters, one after the other, while the load balancers skip them; then the workers, several at once. Each
/// node is verified before the next one starts.
/// </summary>
public static class MaintainNodesPlan
{
    /// <summary>Computes the plan.</summary>
    /// <param name="nodes">The nodes. Workers start in this order.</param>
    /// <param name="work">What is done with each node.</param>
    /// <param name="wave">How many workers are maintained together.</param>
    public static Plan Build(PlanInput input, IReadOnlyList<ClusterMember> nodes, MaintenanceWork work, WorkerWave wave)
    {
        var limits = new MaintenanceLimits(wave.MaxUnavailable, work.Cordons, !work.OnlyDrains)
        {
            StayCordoned = work.OnlyDrains ? [.. nodes.Select(m => m.NodeName)] : [],
        };
        var plan = new PlanBuilder(input);
        var ofWorkers = new TurnWork
        {
            Limits = limits,
            Drain = work.Drain,
            Change = turn => plan.Maintain(turn, work),
            OnlyDrains = work.OnlyDrains,
            Uncordons = work.Cordons,
        };
        var ofMasters = ofWorkers with { Limits = limits with { MaxUnavailable = null }, MayPause = true };

        foreach (var master in nodes.Masters().Index())
        {
            plan.ThenTurnOf(master.Item, ofMasters, name: $"{master.Index + 1}");
        }

        plan.ThenWaveOf(nodes.Workers(), wave, ofWorkers);
        plan.ThenSpreadDns().When(work.Drain is not null || work.Restart is not null);
        return plan.Build(PlanMessages.MaintainNodes(nodes, work, input.Spec));
    }

    private static void Maintain(this PlanBuilder plan, Turn turn, MaintenanceWork work)
    {
        turn.Add(plan.Run(new RunCommand(), work.Command)).When(work.Command is not null);
        turn.Add(plan.Run(new RestartHost(), work.Restart)).When(work.Restart is not null);
    }
}

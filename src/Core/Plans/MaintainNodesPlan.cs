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
        foreach (var (index, master) in nodes.Masters().Index())
        {
            // Between two masters, the load balancers use all of them, because the deployment can pause there for days.
            var turn = $"-{index + 1}";
            plan.Then(mayPause: true).Unlist(master, $"lists-without{turn}", when: !work.OnlyDrains).UndoneBy($"lists-with{turn}");
            plan.Then().Enter(work, limits with { MaxUnavailable = null }).On(master).OneByOne().Suffixed(turn);
            plan.MoveFrom(SharedIp.Gateway, master).Suffixed(turn);
            plan.Maintain(work).ForEach(stage => stage.On(master).OneByOne().Suffixed(turn));
            plan.Then().ListAllMasters().Named($"lists-with{turn}").When(!work.OnlyDrains);
        }

        plan.Then().Enter(work, limits).On(nodes.Workers()).StartsWave(wave);
        plan.MoveFrom(SharedIp.Gateway, nodes.Workers());
        plan.Maintain(work).ForEach(stage => stage.On(nodes.Workers()).AtOnce(wave.AtOnce));
        plan.ThenSpreadDns().When(work.Drain is not null || work.Restart is not null);
        return plan.Build(PlanMessages.MaintainNodes(nodes, work, input.Spec));
    }

    private static StageBuilder Enter(this PlanBuilder plan, MaintenanceWork work, MaintenanceLimits limits)
    {
        var stage = plan.Run(new EnterMaintenance(), limits);
        return work.Cordons ? stage.Cordons() : stage.Titled(PlanMessages.CheckBeforeMaintenance);
    }

    private static List<StageBuilder> Maintain(this PlanBuilder plan, MaintenanceWork work) =>
        [
            plan.Run(new DrainNode(), work.Drain).When(work.Drain is not null),
            plan.Run(new RunCommand(), work.Command).When(work.Command is not null),
            plan.Run(new RestartHost(), work.Restart).When(work.Restart is not null),
            plan.Run(new VerifyNode()).When(!work.OnlyDrains),
            plan.Run(new UncordonNode()).When(work.Cordons && !work.OnlyDrains),
        ];
}

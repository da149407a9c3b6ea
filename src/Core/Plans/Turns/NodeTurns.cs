using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Plans;

/// <summary>How nodes leave service, and how they return.</summary>
internal static class NodeTurns
{
    /// <summary>Clients would notice that an API server or its etcd restarts, so the load balancers skip the master meanwhile.</summary>
    /// <param name="name">The end of the stages' keys. By default, the name of the master's host.</param>
    public static TurnStages ThenTurnOf(this PlanBuilder plan, ClusterMember master, TurnWork work, string? name = null)
    {
        var turn = new Turn([master], atOnce: 1, suffix: $"-{name ?? master.HostName}");
        plan.Then(work.MayPause);
        work.Prepare?.Invoke(turn);
        var unlisting = plan.Then().Unlist(master, $"lists-without{turn.Suffix}", when: !work.OnlyDrains);
        var stages = plan.Then().LeaveAndReturn(turn, work);

        // A pause can last for days, in which the load balancers must use all masters.
        if (work.MayPause)
        {
            var listing = plan.Then().ListAllMasters().Named($"lists-with{turn.Suffix}").When(!work.OnlyDrains);
            unlisting.UndoneBy(listing.Key);
        }

        return stages;
    }

    /// <summary>A worker keeps its place in the wave until the end of its turn, so the next one waits for its verification.</summary>
    public static TurnStages ThenWaveOf(this PlanBuilder plan, IReadOnlyList<ClusterMember> workers, WorkerWave wave, TurnWork work)
    {
        var turn = new Turn(workers, wave.AtOnce, suffix: "");
        plan.Then(work.MayPause);
        work.Prepare?.Invoke(turn);
        var stages = plan.LeaveAndReturn(turn, work);
        turn.FirstStage?.StartsWave(wave);
        return stages;
    }

    /// <summary>Drains nodes that leave the cluster, and takes them out of the load balancers and shared addresses.</summary>
    /// <param name="nodes">The leaving nodes that respond.</param>
    /// <param name="drain">How the nodes are drained, or null to leave their pods where they are.</param>
    /// <param name="unlistsMasters">True if a master leaves, even one that does not respond.</param>
    public static void ThenRetire(this PlanBuilder plan, IReadOnlyList<ClusterMember> nodes, DrainOptions? drain, bool unlistsMasters)
    {
        plan.Then().Run(new DrainNode(), drain).On(nodes).When(drain is not null);
        plan.Then().UnlistRemovedMasters().When(unlistsMasters);
        plan.TakeFromLeaving(SharedIp.Api, nodes);
        plan.TakeFromLeaving(SharedIp.Gateway, nodes);
    }

    private static TurnStages LeaveAndReturn(this PlanBuilder plan, Turn turn, TurnWork work)
    {
        var entry = turn.Add(plan.Enter(work.Limits));
        var gatewayMove = plan.MoveFrom(SharedIp.Gateway, turn.Nodes).Suffixed(turn.Suffix);
        turn.Add(plan.Run(new DrainNode(), work.Drain)).When(work.Drain is not null);
        work.Change(turn);
        // The verification comes first, so that a broken node gets no pods.
        var verification = turn.Add(plan.Run(new VerifyNode())).When(!work.OnlyDrains);
        turn.Add(plan.Run(new UncordonNode())).When(work.Uncordons && !work.OnlyDrains);
        return new(entry, gatewayMove, verification);
    }

    private static StageBuilder Enter(this PlanBuilder plan, MaintenanceLimits? limits)
    {
        var stage = plan.Run(new EnterMaintenance(), limits).When(limits is not null);
        return limits is { Cordons: true } ? stage.Cordons() : stage.Titled(PlanMessages.CheckBeforeMaintenance);
    }
}

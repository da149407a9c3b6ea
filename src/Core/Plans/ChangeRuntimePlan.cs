using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Runtime;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Plans;

/// <summary>
/// Moves a cluster from Docker to containerd. Workers come first, because a failure costs least there. A node is drained only after its
/// containerd runs and has all images, and is verified before the next one changes.
/// </summary>
public static class ChangeRuntimePlan
{
    /// <summary>Computes the plan.</summary>
    /// <param name="input">The cluster with containerd, and the package that has it.</param>
    /// <param name="workers">All workers, in the order in which they change.</param>
    /// <param name="wave">How many nodes can be unavailable.</param>
    /// <param name="drain">How nodes are drained.</param>
    public static Plan Build(PlanInput input, IReadOnlyList<ClusterMember> workers, WorkerWave wave, DrainOptions drain)
    {
        var plan = new PlanBuilder(input);
        plan.SendPackageTo(input.Spec.Members);

        var ofWorkers = plan.Then().AddContainerd().Concat(plan.Switch(new(wave.MaxUnavailable), drain)).ToList();
        ofWorkers.ForEach(stage => stage.On(workers).OneByOne());
        ofWorkers.Find(stage => stage.HasWork)?.StartsWave(wave);

        foreach (var master in input.Spec.ControlPlane)
        {
            plan.Then().AddContainerd().ForEach(stage => stage.InTurnOf(master));
            plan.Then().Unlist(master);
            plan.Then().Switch(new(), drain).ForEach(stage => stage.InTurnOf(master));
        }

        plan.Then().ListAllMasters();
        plan.Then().Run(new VerifyCluster()).On(input.Spec.ControlPlane.First()).OneByOne();
        plan.FreeDisks(input.Spec.Members);
        plan.ThenSpreadDns();
        return plan.Build(RuntimeChangeMessages.Title(input.Spec.Name));
    }

    private static List<StageBuilder> AddContainerd(this PlanBuilder plan) =>
        [
            plan.Run(new MountDataDirectory(ContainerRuntimes.Of(RuntimeKind.Docker))).When(plan.Input.Spec.DataDirectory is not null),
            plan.WriteProxy([]),
            plan.Run(new AddContainerd()),
            plan.WriteRegistries([]),
            plan.Run(new ImportImages()),
            plan.Run(new CopyDockerImages()),
            plan.LoadImages([]),
        ];

    private static List<StageBuilder> Switch(this PlanBuilder plan, MaintenanceLimits limits, DrainOptions drain) =>
        [
            plan.Run(new EnterMaintenance(), limits).Cordons(),
            // The pods of a single node have no other place.
            plan.Run(new DrainNode(), drain).When(plan.Input.Spec.Members.Count > 1),
            plan.Run(new SwitchToContainerd()),
            plan.WriteRegistries([]).Suffixed("-without-docker").Titled(RuntimeChangeMessages.RemoveDockerLogins),
            plan.Harden([]),
            plan.Run(new UncordonNode()),
            plan.Run(new VerifyNode()),
        ];
}

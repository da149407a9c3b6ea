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
        var work = new TurnWork
        {
            Prepare = plan.AddContainerd,
            Limits = new(),
            // The pods of a single node have no other place.
            Drain = input.Spec.Members.Count > 1 ? drain : null,
            Change = plan.Switch,
        };

        plan.SendPackageTo(input.Spec.Members);
        plan.ThenWaveOf(workers, wave, work with { Limits = new(wave.MaxUnavailable) });
        foreach (var master in input.Spec.ControlPlane)
        {
            plan.ThenTurnOf(master, work);
        }

        plan.Then().ListAllMasters();
        plan.Then().Run(new VerifyCluster()).On(input.Spec.ControlPlane.First()).OneByOne();
        plan.FreeDisks(input.Spec.Members);
        plan.ThenSpreadDns();
        return plan.Build(RuntimeChangeMessages.Title(input.Spec.Name));
    }

    private static void AddContainerd(this PlanBuilder plan, Turn turn)
    {
        var docker = ContainerRuntimes.Of(RuntimeKind.Docker);
        turn.Add(plan.Run(new MountDataDirectory(docker))).When(plan.Input.Spec.DataDirectory is not null);
        turn.Add(plan.WriteProxy(turn.Nodes));
        turn.Add(plan.Run(new AddContainerd()));
        turn.Add(plan.WriteRegistries(turn.Nodes));
        turn.Add(plan.Run(new ImportImages()));
        turn.Add(plan.Run(new CopyDockerImages()));
        turn.Add(plan.LoadImages(turn.Nodes));
    }

    private static void Switch(this PlanBuilder plan, Turn turn)
    {
        turn.Add(plan.Run(new SwitchToContainerd()));
        turn.Add(plan.WriteRegistries(turn.Nodes).Suffixed("-without-docker")).Titled(RuntimeChangeMessages.RemoveDockerLogins);
        turn.Add(plan.Harden(turn.Nodes));
    }
}

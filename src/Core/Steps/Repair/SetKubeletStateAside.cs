using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>Moves damaged files of kubelet's state away. kubelet writes new ones from the pods that run.</summary>
internal sealed class SetKubeletStateAside : IStep
{
    private static readonly ChangeCommand Move = new("move");

    public string Key => "set-kubelet-state-aside";

    public Message Title => RepairMessages.SetKubeletStateAsideTitle;

    public bool Restarts => true;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [Move.Plan(RepairMessages.MoveKubeletState, ShellScript.Text("set-kubelet-state-aside"), minutes: 3)];

    public Task RunAsync(StepContext context) => context.ChangeAsync(Move);
}

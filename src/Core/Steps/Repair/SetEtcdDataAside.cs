using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>Keeps the data of an etcd member that was removed, because cleaning its host would delete it.</summary>
internal sealed class SetEtcdDataAside : IStep
{
    private static readonly ChangeCommand Move = new("move");

    public string Key => "set-etcd-aside";

    public Message Title => RepairMessages.SetEtcdDataAsideTitle;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [Move.Plan(RepairMessages.MoveEtcdData, ShellScript.Text("set-etcd-aside"), minutes: 10)];

    public Task RunAsync(StepContext context) => context.ChangeAsync(Move);
}

using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;

namespace ClusterPanel.Core.Steps;

/// <summary>Keeps the data of an etcd member that was removed, because cleaning its host would delete it.</summary>
internal sealed class SetEtcdDataAside : IStep
{
    private static readonly ChangeCommand Move = new("move");

    public string Key => "set-etcd-aside";

    public Message Title => RepairMessages.SetEtcdDataAsideTitle;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target)
    {
        var kept = KeptEtcdData.BeforeRebuild(input.Spec);
        return [Move.Plan(RepairMessages.MoveEtcdDataTo(kept), KeptEtcdData.Script("set-etcd-aside", input.Spec, kept), minutes: 10)];
    }

    public Task RunAsync(StepContext context) => context.ChangeAsync(Move);
}

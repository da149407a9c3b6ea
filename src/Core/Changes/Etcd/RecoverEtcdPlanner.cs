using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Plans;

namespace ClusterPanel.Core.Changes;

internal sealed class RecoverEtcdPlanner(PlannerServices services) : ChangePlanner<RecoverEtcd>(DeploymentKind.RecoverEtcd, "etcd.recover")
{
    public override Message? Confirms => ChangesMessages.RecoveringEtcd;

    protected override async Task<Plan> PlanAsync(Cluster cluster, RecoverEtcd change, CancellationToken cancellationToken)
    {
        cluster.ThrowUnlessReady();
        var reading = services.Running.FindStateAsync(cluster, cancellationToken);
        var current = await services.Health.ReadAsync(cluster, null, cancellationToken);
        var state = await reading;
        var why = EtcdRecovery.WhyNot(cluster.Spec, current) ?? WhyNot(state);
        if (why is not null)
        {
            throw new ConflictException(why);
        }

        var survivor = current.Survivor!;
        await services.ThrowIfUnreadRespondAsync(current, survivor, cancellationToken);

        List<ClusterMember> lost = [.. cluster.Spec.ControlPlane.Where(m => m != survivor)];
        var remaining = LeavingMembers.Without(cluster.Spec, lost, [.. lost.Select(m => m.HostId)]);
        var edits = await services.KeepEditsAsync(change, remaining, remaining.Members, cancellationToken);
        return RecoverEtcdPlan.Build(new PlanInput(cluster.Id, edits.Spec, null), lost, edits) with
        {
            Warning = ChangesMessages.Together(EtcdRecovery.Warning(current), edits.Notice),
        };
    }

    // The API server reads the nodes from etcd, which needs the quorum. etcdctl can fail on a master where etcd works.
    private static Message? WhyNot(ClusterState? state) => state is null ? null : ChangesMessages.EtcdHasQuorum(state.Through);
}

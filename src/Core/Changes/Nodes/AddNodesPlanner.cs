using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Plans;

namespace ClusterPanel.Core.Changes;

internal sealed class AddNodesPlanner(RunningCluster running, JoiningMembers joining, ClusterHealthService health)
    : ChangePlanner<AddNodes>(DeploymentKind.AddNodes, "nodes.add")
{
    protected override async Task<Plan> PlanAsync(Cluster cluster, AddNodes change, CancellationToken cancellationToken)
    {
        var spec = await running.ReadSpecAsync(cluster, cancellationToken);
        var input = await joining.ExtendAsync(
            cluster.Id,
            spec,
            change.MasterHostIds,
            change.WorkerHostIds,
            change.Addresses,
            change.Labels,
            cancellationToken
        );
        if (change.MasterHostIds.Count > 0 && EtcdQuorum.WhyNotAdd(await health.ReadEtcdAsync(spec, cancellationToken)) is { } why)
        {
            throw new ConflictException(ChangesMessages.MasterNotAddable(why));
        }

        await joining.CheckNodesAsync(cluster, input.Spec, [.. input.Spec.Members.Except(spec.Members)], cancellationToken);
        return AddNodesPlan.Build(input, spec.Members) with { Warning = await joining.WarningAsync(cluster, input, cancellationToken) };
    }
}

using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Plans;

namespace ClusterPanel.Core.Changes;

internal sealed class AddNodesPlanner(PlannerServices services) : ChangePlanner<AddNodes>(DeploymentKind.AddNodes, "nodes.add")
{
    protected override Task ValidateAsync(Cluster cluster, AddNodes change, CancellationToken cancellationToken) =>
        ExtendAsync(cluster, change, cancellationToken);

    protected override async Task<Plan> PlanAsync(Cluster cluster, AddNodes change, CancellationToken cancellationToken)
    {
        var (spec, input) = await ExtendAsync(cluster, change, cancellationToken);
        if (change.MasterHostIds.Count > 0)
        {
            var etcd = await services.Health.ReadEtcdAsync(spec, cancellationToken);
            if (EtcdQuorum.WhyNotAdd(etcd) is { } why)
            {
                throw new ConflictException(ChangesMessages.MasterNotAddable(why));
            }
        }

        await services.Joining.CheckNodesAsync(cluster, input.Spec, [.. input.Spec.Members.Except(spec.Members)], cancellationToken);
        var edits = await services.KeepEditsAsync(change, input.Spec, spec.Members, cancellationToken);
        return AddNodesPlan.Build(new(cluster.Id, edits.Spec, input.Package), spec.Members, edits) with
        {
            Warning = ChangesMessages.Together(await services.Joining.WarningAsync(cluster, input, cancellationToken), edits.Notice),
        };
    }

    private async Task<(ClusterSpec Spec, PlanInput Extended)> ExtendAsync(
        Cluster cluster,
        AddNodes change,
        CancellationToken cancellationToken
    )
    {
        var spec = await services.Running.ReadSpecAsync(cluster, cancellationToken);
        var input = await services.Joining.ExtendAsync(
            cluster.Id,
            spec,
            change.MasterHostIds,
            change.WorkerHostIds,
            change.Addresses,
            change.Labels,
            cancellationToken
        );
        return (spec, input);
    }
}

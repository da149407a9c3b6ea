using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Plans;

namespace ClusterPanel.Core.Changes;

internal sealed class RemoveNodesPlanner(RunningCluster running, LeavingMembers checks)
    : ChangePlanner<RemoveNodes>(DeploymentKind.RemoveNodes, "nodes.remove")
{
    protected override void Validate(Cluster cluster, RemoveNodes change)
    {
        cluster.ThrowUnlessReady();
        var spec = cluster.Spec;
        var errors = new List<FieldError>();
        var masters = LeavingMembers.Choose(spec, change.MasterHostIds, NodeRole.ControlPlane, "masters", errors);
        var workers = LeavingMembers.Choose(spec, change.WorkerHostIds, NodeRole.Worker, "workers", errors);
        if (masters.Count + workers.Count == 0 && errors.Count == 0)
        {
            errors.Add(new("workers", ChangesMessages.NoNodeChosen));
        }

        if (masters.Count > 0 && masters.Count == spec.ControlPlane.Count())
        {
            errors.Add(new("masters", ChangesMessages.NoMasterLeft(masters.Count)));
        }

        if (change.PoweredOff.Except(change.MasterHostIds).Except(change.WorkerHostIds).Any())
        {
            errors.Add(new("poweredOff", ChangesMessages.PoweredOffNotRemoved));
        }

        LeavingMembers.CheckDrain(change.Drain, errors);
        InvalidInputException.ThrowIfAny(errors);
    }

    protected override async Task<Plan> PlanAsync(Cluster cluster, RemoveNodes change, CancellationToken cancellationToken)
    {
        var spec = await running.ReadSpecAsync(cluster, cancellationToken);
        var masters = LeavingMembers.Choose(spec, change.MasterHostIds, NodeRole.ControlPlane, "masters", []);
        var workers = LeavingMembers.Choose(spec, change.WorkerHostIds, NodeRole.Worker, "workers", []);
        // First removes masters that are powered off, because the others then need fewer votes for a majority.
        IReadOnlyList<ClusterMember> leaving = [.. masters.OrderBy(m => !change.PoweredOff.Contains(m.HostId)), .. workers];
        await Task.WhenAll(
            checks.CheckPowerAsync(leaving, change.PoweredOff, cancellationToken),
            checks.CheckQuorumAsync(spec, leaving, "masters", cancellationToken)
        );
        // A master that was lost during an upgrade must leave before the others can be upgraded.
        if (masters.Any(m => !change.PoweredOff.Contains(m.HostId)))
        {
            RunningCluster.ThrowIfUpgrading(cluster, spec, leaving, await running.ReadStateAsync(cluster, cancellationToken));
        }

        return RemoveNodesPlan.Build(
            new PlanInput(cluster.Id, LeavingMembers.Without(spec, leaving, change.PoweredOff), null),
            leaving,
            change.Drain,
            spec
        );
    }
}

using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Edits;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Plans;

namespace ClusterPanel.Core.Changes;

internal sealed class ChangeEtcdQuotaPlanner(RunningCluster running, HostsHealthService health)
    : ChangePlanner<ChangeEtcdQuota>(DeploymentKind.ChangeEtcdQuota, "etcd.quota")
{
    protected override void Validate(Cluster cluster, ChangeEtcdQuota change)
    {
        InvalidInputException.ThrowIfAny([.. EtcdQuota.Check(change.QuotaGiB)]);
    }

    protected override async Task<Plan> PlanAsync(Cluster cluster, ChangeEtcdQuota change, CancellationToken cancellationToken)
    {
        var spec = await running.ReadSpecAsync(cluster, cancellationToken);
        // A quota that was edited by hand and kept would come back with the next upgrade.
        var patches = spec.Patches?.Where(p => !EditPatch.OnlyAdds(p, "--quota-backend-bytes")).ToList();
        return ChangeEtcdQuotaPlan.Build(
            new PlanInput(cluster.Id, spec with { EtcdQuotaGiB = change.QuotaGiB, Patches = patches }, null),
            await health.ReadEtcdStateAsync(spec, cancellationToken)
        );
    }
}

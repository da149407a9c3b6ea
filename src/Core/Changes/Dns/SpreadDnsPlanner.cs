using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Plans;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Changes;

internal sealed class SpreadDnsPlanner() : ChangePlanner<SpreadDns>(DeploymentKind.SpreadDns, "dns.spread")
{
    protected override Task<Plan> PlanAsync(Cluster cluster, SpreadDns change, CancellationToken cancellationToken)
    {
        cluster.ThrowUnlessReady();
        if (!SpreadDnsPods.Suits(cluster.Spec))
        {
            throw new ConflictException(DnsMessages.NotManaged(cluster.Name));
        }

        return Task.FromResult(SpreadDnsPlan.Build(new PlanInput(cluster.Id, cluster.Spec, null)));
    }
}

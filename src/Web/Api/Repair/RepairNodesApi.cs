using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Web.Api.Changes;

/// <summary>Hosts to change.</summary>
/// <param name="PlanHash">hash from the dry run. Required unless dryRun=true.</param>
/// <param name="Hosts">IDs or names of the hosts.</param>
internal sealed record Some(string? PlanHash, IReadOnlyList<string>? Hosts) : IChangeBody;

internal sealed class RepairNodesApi() : ChangeApi<Some>("/nodes/repair", "Repair configuration drift of nodes")
{
    protected override ClusterChange Change(Cluster cluster, Some body) =>
        new RepairNodes(cluster.Id, NamedHosts.Members(body.Hosts, cluster, "hosts"));
}

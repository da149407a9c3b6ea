using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Web.Api.Changes;

/// <summary>Nodes to remove, by ID or name of host or node.</summary>
/// <param name="PlanHash">hash from the dry run. Required unless dryRun=true.</param>
/// <param name="Masters">Masters to remove.</param>
/// <param name="Workers">Workers to remove.</param>
/// <param name="PoweredOff">Nodes among them that are unreachable and known to be powered off.</param>
/// <param name="DrainMinutes">Drain timeout in minutes. Until then, PodDisruptionBudgets are respected.</param>
/// <param name="Force">True to ignore PodDisruptionBudgets.</param>
/// <param name="Accept">Names of the risks of the plan that you accept, also in the dry run.</param>
internal sealed record Remove(
    string? PlanHash,
    IReadOnlyList<string>? Masters,
    IReadOnlyList<string>? Workers,
    IReadOnlyList<string>? PoweredOff,
    int? DrainMinutes,
    bool Force,
    IReadOnlyList<string>? Accept
) : IChangeBody;

internal sealed class RemoveNodesApi() : ChangeApi<Remove>("/nodes/remove", "Remove masters and workers")
{
    protected override ClusterChange Change(Cluster cluster, Remove body) =>
        new RemoveNodes(
            cluster.Id,
            NamedHosts.Members(body.Masters, cluster, "masters"),
            NamedHosts.Members(body.Workers, cluster, "workers"),
            NamedHosts.Members(body.PoweredOff, cluster, "poweredOff"),
            Drain(body.DrainMinutes, body.Force)
        )
        {
            Accepted = body.Accept ?? [],
        };
}

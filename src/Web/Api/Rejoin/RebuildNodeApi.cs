using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Web.Api.Changes;

/// <summary>A node to rebuild.</summary>
/// <param name="PlanHash">hash from the dry run. Required unless dryRun=true.</param>
/// <param name="Host">ID or name of its host.</param>
/// <param name="Address">For a host that has lost the node's address: the new one. Default: the one that the panel connects to.</param>
/// <param name="DrainMinutes">Drain timeout in minutes. Until then, PodDisruptionBudgets are respected.</param>
/// <param name="Force">True to ignore PodDisruptionBudgets.</param>
/// <param name="Accept">Names of the risks that you accept, also in the dry run.</param>
internal sealed record Rebuilding(
    string? PlanHash,
    string? Host,
    string? Address,
    int? DrainMinutes,
    bool Force,
    IReadOnlyList<string>? Accept
) : IChangeBody;

internal sealed class RebuildNodeApi() : ChangeApi<Rebuilding>("/nodes/rebuild", "Clean the host of a node, and join it again")
{
    protected override ClusterChange Change(Cluster cluster, Rebuilding body) =>
        new RebuildNode(cluster.Id, NamedHosts.Members([body.Host ?? ""], cluster, "host")[0], Drain(body.DrainMinutes, body.Force))
        {
            Address = body.Address,
            Accepted = body.Accept ?? [],
        };
}

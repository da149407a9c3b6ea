using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Web.Api.Changes;

/// <summary>The change from Docker to containerd.</summary>
/// <param name="PlanHash">hash from the dry run. Required unless dryRun=true.</param>
/// <param name="DrainMinutes">Drain timeout in minutes. Until then, PodDisruptionBudgets are respected.</param>
/// <param name="Accept">Names of the risks that you accept, also in the dry run.</param>
internal sealed record RuntimeChange(string? PlanHash, int? DrainMinutes, IReadOnlyList<string>? Accept) : IChangeBody;

internal sealed class ChangeRuntimeApi() : ChangeApi<RuntimeChange>("/runtime", "Change the nodes from Docker to containerd, one at a time")
{
    protected override ClusterChange Change(Cluster cluster, RuntimeChange body) =>
        new ChangeRuntime(cluster.Id, body.DrainMinutes) { Accepted = body.Accept ?? [] };
}

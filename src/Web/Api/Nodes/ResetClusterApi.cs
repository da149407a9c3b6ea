using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Web.Api.Changes;

/// <summary>A reset.</summary>
/// <param name="PlanHash">hash from the dry run. Required unless dryRun=true.</param>
/// <param name="Name">Name of the cluster, to confirm the reset.</param>
/// <param name="LeaveOut">Hosts to skip because they are unreachable. They are listed as not cleaned.</param>
/// <param name="Accept">Names of the risks that you accept, also in the dry run.</param>
internal sealed record Reset(string? PlanHash, string? Name, IReadOnlyList<string>? LeaveOut, IReadOnlyList<string>? Accept = null)
    : INamedChangeBody;

internal sealed class ResetClusterApi()
    : ChangeApi<Reset>("/reset", "Reset the cluster: remove Kubernetes and restore every host's original state")
{
    protected override ClusterChange Change(Cluster cluster, Reset body) =>
        new ResetCluster(cluster.Id, NamedHosts.All(body.LeaveOut, cluster, "leaveOut")) { Accepted = body.Accept ?? [] };
}

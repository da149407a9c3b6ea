using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Web.Api.Changes;

/// <summary>A change of labels and taints.</summary>
/// <param name="PlanHash">hash from the dry run. Required unless dryRun=true.</param>
/// <param name="Hosts">IDs or names of the nodes.</param>
/// <param name="Labels">
/// What to set or remove, as for kubectl: disk=ssd, disk-, gpu=true:NoSchedule, gpu:NoSchedule-. Others stay.
/// </param>
internal sealed record Relabel(string? PlanHash, IReadOnlyList<string>? Hosts, IReadOnlyList<string>? Labels) : IChangeBody;

internal sealed class ChangeNodeLabelsApi() : ChangeApi<Relabel>("/nodes/labels", "Change labels and taints of nodes")
{
    protected override ClusterChange Change(Cluster cluster, Relabel body) =>
        new ChangeNodeLabels(cluster.Id, NamedHosts.Members(body.Hosts, cluster, "hosts"), NamedHosts.Words(body.Labels));
}

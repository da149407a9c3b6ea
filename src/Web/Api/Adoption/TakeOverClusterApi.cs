using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Web.Api.Changes;

/// <summary>The take-over of an adopted cluster.</summary>
/// <param name="PlanHash">hash from the dry run. Required unless dryRun=true.</param>
/// <param name="VirtualIp">The workers' virtual IP. Default: lvscare's, or one outside the cluster's networks.</param>
/// <param name="PodSubnet">The range that the pod network uses. Required if kubeadm init ran without a Pod CIDR.</param>
/// <param name="Accept">Names of the risks that you accept, also in the dry run.</param>
internal sealed record TakingOver(string? PlanHash, string? VirtualIp, string? PodSubnet = null, IReadOnlyList<string>? Accept = null)
    : IChangeBody;

internal sealed class TakeOverClusterApi() : ChangeApi<TakingOver>("/take-over", "Take over an adopted cluster, so that every change works")
{
    protected override NeedsRole Needs => new(Core.Access.Role.Administrator);

    protected override ClusterChange Change(Cluster cluster, TakingOver body) =>
        new TakeOverCluster(cluster.Id, body.VirtualIp, body.PodSubnet) { Accepted = body.Accept ?? [] };
}

using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Web.Api.Changes;

/// <summary>An update of the pod network.</summary>
/// <param name="PlanHash">hash from the dry run. Required unless dryRun=true.</param>
/// <param name="PackageId">A package of the cluster's version of Kubernetes. Default: the cluster's.</param>
/// <param name="Accept">Names of the risks that you accept, also in the dry run.</param>
internal sealed record PodNetworkUpdate(string? PlanHash, Guid? PackageId, IReadOnlyList<string>? Accept) : IChangeBody;

internal sealed class UpdatePodNetworkApi() : ChangeApi<PodNetworkUpdate>("/pod-network", "Update the pod network, one node at a time")
{
    protected override ClusterChange Change(Cluster cluster, PodNetworkUpdate body) =>
        new UpdatePodNetwork(cluster.Id, body.PackageId) { Accepted = body.Accept ?? [] };
}

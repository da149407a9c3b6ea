using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Web.Api.Changes;

/// <summary>A change without options.</summary>
/// <param name="PlanHash">hash from the dry run. Required unless dryRun=true.</param>
internal sealed record Confirmation(string? PlanHash) : IChangeBody;

internal sealed class FreeEtcdSpaceApi()
    : ChangeApi<Confirmation>("/etcd/free-space", "Compact and defragment etcd, one master at a time, and disarm the NOSPACE alarm")
{
    protected override ClusterChange Change(Cluster cluster, Confirmation body) => new FreeEtcdSpace(cluster.Id);
}

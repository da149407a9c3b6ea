using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Web.Api.Changes;

/// <summary>A recovery of etcd after a lost quorum.</summary>
/// <param name="PlanHash">hash from the dry run. Required unless dryRun=true.</param>
/// <param name="Name">Name of the cluster, to confirm the recovery.</param>
internal sealed record Recovery(string? PlanHash, string? Name) : INamedChangeBody;

internal sealed class RecoverEtcdApi()
    : ChangeApi<Recovery>("/etcd/recover", "Recover etcd after a permanent loss of quorum, from the master with the newest data")
{
    protected override ClusterChange Change(Cluster cluster, Recovery body) => new RecoverEtcd(cluster.Id);
}

using ClusterPanel.Core;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Web.Api.Changes;

/// <summary>A new quota for etcd's database.</summary>
/// <param name="PlanHash">hash from the dry run. Required unless dryRun=true.</param>
/// <param name="EtcdQuotaGiB">New quota in GiB, 1 to 8.</param>
internal sealed record Quota(string? PlanHash, int? EtcdQuotaGiB) : IChangeBody;

internal sealed class ChangeEtcdQuotaApi() : ChangeApi<Quota>("/etcd/quota", "Change the quota of etcd's database, one master at a time")
{
    protected override ClusterChange Change(Cluster cluster, Quota body) =>
        new ChangeEtcdQuota(cluster.Id, body.EtcdQuotaGiB ?? throw new InvalidInputException("etcdQuotaGiB", ApiMessages.QuotaMissing));
}

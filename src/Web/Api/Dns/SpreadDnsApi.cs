using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Web.Api.Changes;

internal sealed class SpreadDnsApi()
    : ChangeApi<Confirmation>("/dns/spread", "Let the pods of CoreDNS run on at least two nodes, and leave a failed node soon")
{
    protected override ClusterChange Change(Cluster cluster, Confirmation body) => new SpreadDns(cluster.Id);
}

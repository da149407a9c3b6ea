using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Web.Api.Changes;

internal sealed class CleanHostsApi() : ChangeApi<Some>("/nodes/clean", "Clean hosts that left the cluster without being cleaned")
{
    protected override ClusterChange Change(Cluster cluster, Some body) =>
        new CleanHosts(cluster.Id, NamedHosts.Left(body.Hosts, cluster, "hosts"));
}

using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Web.Api.Changes;

internal sealed class TestClusterApi()
    : ChangeApi<Confirmation>("/test", "Try parts, new pods, names, pod traffic, a new Service and the gateway on every node")
{
    protected override ClusterChange Change(Cluster cluster, Confirmation body) => new TestCluster(cluster.Id);
}

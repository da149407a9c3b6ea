using ClusterPanel.Core.Access;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Web.Api.Changes;

internal sealed class RevokeAdminKubeconfigApi()
    : ChangeApi<Confirmation>("/kubeconfig/revoke", "Replace the admin kubeconfig, and take the rights from all copies of the old one")
{
    protected override NeedsRole Needs => new(Role.Administrator);

    protected override ClusterChange Change(Cluster cluster, Confirmation body) => new RevokeAdminKubeconfig(cluster.Id);
}

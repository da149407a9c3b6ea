namespace ClusterPanel.Core.Changes;

/// <summary>Replaces the administrator's kubeconfig, and takes the rights from all copies of the old one.</summary>
/// <param name="ClusterId">ID of the cluster.</param>
public sealed record RevokeAdminKubeconfig(Guid ClusterId) : ClusterChange(ClusterId)
{
    internal override ChangePlanner NewPlanner(PlannerServices services) => new RevokeAdminKubeconfigPlanner(services);
}

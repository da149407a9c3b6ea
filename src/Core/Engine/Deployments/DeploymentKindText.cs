namespace ClusterPanel.Core.Engine;

/// <summary>Titles of deployments, and whether they keep the cluster's spec.</summary>
public static class DeploymentKindText
{
    /// <summary>The title: "Add nodes", or with a cluster "Add nodes to blue".</summary>
    /// <param name="kind">The kind.</param>
    /// <param name="cluster">Name of the cluster, or null.</param>
    public static Message Text(this DeploymentKind kind, string? cluster = null) =>
        cluster is null ? EngineMessages.Title(kind) : EngineMessages.TitleWithCluster(kind, cluster);

    /// <summary>True if the cluster has the same spec afterwards, so that plans of waiting deployments stay valid.</summary>
    /// <param name="kind">The kind.</param>
    public static bool KeepsSpec(this DeploymentKind kind) =>
        kind
            is DeploymentKind.RepairNodes
                or DeploymentKind.RenewCertificates
                or DeploymentKind.FreeEtcdSpace
                or DeploymentKind.MaintainNodes;
}

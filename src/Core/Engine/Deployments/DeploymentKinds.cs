using ClusterPanel.Core.Access;

namespace ClusterPanel.Core.Engine;

/// <summary>What each kind of deployment is called, and what it means for the cluster's other deployments.</summary>
public static class DeploymentKinds
{
    /// <summary>The title: "Add nodes", or with a cluster "Add nodes to blue".</summary>
    /// <param name="cluster">Name of the cluster, or null.</param>
    public static Message Text(this DeploymentKind kind, string? cluster = null) =>
        cluster is null ? EngineMessages.Title(kind) : EngineMessages.TitleWithCluster(kind, cluster);

    /// <summary>The role that starts it, and that resumes it, retries it or skips one of its hosts.</summary>
    public static Role NeededRole(this DeploymentKind kind) =>
        kind is DeploymentKind.Restore or DeploymentKind.TakeOverCluster or DeploymentKind.RevokeAdminKubeconfig
            ? Role.Administrator
            : Role.Operator;

    /// <summary>True if it works on a cluster that has another tool's endpoint, units and load balancing.</summary>
    public static bool SuitsAdopted(this DeploymentKind kind) =>
        kind
            is DeploymentKind.BackUp
                or DeploymentKind.Restore
                or DeploymentKind.RenewCertificates
                or DeploymentKind.TakeOverCluster
                or DeploymentKind.SpreadDns
                or DeploymentKind.RevokeAdminKubeconfig
                or DeploymentKind.TestCluster;

    /// <summary>False for remedies and a reset, which stop a routine deployment: the fault that they meet can make it hang.</summary>
    public static bool WaitsForRoutine(this DeploymentKind kind) =>
        kind
            is not (
                DeploymentKind.RepairNodes
                or DeploymentKind.RebuildNode
                or DeploymentKind.ReplaceMaster
                or DeploymentKind.RemoveNodes
                or DeploymentKind.RenewCertificates
                or DeploymentKind.FreeEtcdSpace
                or DeploymentKind.ChangeEtcdQuota
                or DeploymentKind.RecoverEtcd
                or DeploymentKind.Restore
                or DeploymentKind.SwitchOffFloatingIps
                or DeploymentKind.RevokeAdminKubeconfig
                or DeploymentKind.ResetCluster
            );

    /// <summary>
    /// True if edits by hand become settings only when it succeeds, because they can be why it fails. An upgrade is different: it rewrites
    /// every node, so that its record must have the edits from the first one on. Its planner keeps only edits that break no test.
    /// </summary>
    public static bool StoresEditsOnSuccess(this DeploymentKind kind) =>
        kind
            is DeploymentKind.RepairNodes
                or DeploymentKind.RebuildNode
                or DeploymentKind.AddNodes
                or DeploymentKind.ReplaceMaster
                or DeploymentKind.RecoverEtcd
                or DeploymentKind.ChangeSettings;

    /// <summary>True if the cluster can have another spec afterwards, so that plans of waiting deployments are outdated.</summary>
    public static bool ChangesSpec(this DeploymentKind kind) =>
        kind
            is DeploymentKind.CreateCluster
                or DeploymentKind.AddNodes
                or DeploymentKind.RemoveNodes
                or DeploymentKind.ReplaceMaster
                or DeploymentKind.RebuildNode
                or DeploymentKind.ResetCluster
                or DeploymentKind.CleanHosts
                or DeploymentKind.ChangeApiServerNames
                or DeploymentKind.ChangeEtcdQuota
                or DeploymentKind.RecoverEtcd
                or DeploymentKind.UpgradeCluster
                or DeploymentKind.ChangeNodeLabels
                or DeploymentKind.ApplyAddOns
                or DeploymentKind.ChangeSettings
                or DeploymentKind.Restore
                or DeploymentKind.TakeOverCluster
                or DeploymentKind.ChangeRuntime
                or DeploymentKind.ChangeFloatingIp
                or DeploymentKind.ChangeGatewayIp
                or DeploymentKind.ChangeImages
                or DeploymentKind.UpdateParts
                or DeploymentKind.UpdatePodNetwork;

    /// <summary>
    /// True if it changes nodes, so that a deployment that stopped before it can no longer be resumed. Any other kind leaves them alone.
    /// The cluster's record then stays as it is.
    /// </summary>
    public static bool SupersedesStopped(this DeploymentKind kind) =>
        kind.ChangesSpec()
        || kind
            is DeploymentKind.RepairNodes
                or DeploymentKind.RenewCertificates
                or DeploymentKind.FreeEtcdSpace
                or DeploymentKind.MaintainNodes;
}

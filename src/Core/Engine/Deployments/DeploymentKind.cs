namespace ClusterPanel.Core.Engine;

// Databases and API clients contain the names, so they never change.
/// <summary>Kind of change that a deployment makes.</summary>
public enum DeploymentKind
{
    /// <summary>Creates the cluster.</summary>
    CreateCluster,

    /// <summary>Adds masters and workers.</summary>
    AddNodes,

    /// <summary>Removes masters and workers.</summary>
    RemoveNodes,

    /// <summary>Replaces a master with a new host.</summary>
    ReplaceMaster,

    /// <summary>Repairs nodes that differ from the cluster's configuration.</summary>
    RepairNodes,

    /// <summary>Cleans every host of the cluster. The cluster does not exist afterwards.</summary>
    ResetCluster,

    /// <summary>Cleans hosts that are no longer members.</summary>
    CleanHosts,

    /// <summary>Renews certificates.</summary>
    RenewCertificates,

    /// <summary>Changes the additional names in the API servers' certificates.</summary>
    ChangeApiServerNames,

    /// <summary>Frees space in etcd's database and disarms the alarm.</summary>
    FreeEtcdSpace,

    /// <summary>Changes the quota of etcd's database.</summary>
    ChangeEtcdQuota,

    /// <summary>Restores etcd from one master's data after a permanent loss of the quorum.</summary>
    RecoverEtcd,

    /// <summary>Upgrades the cluster to a newer version of Kubernetes.</summary>
    UpgradeCluster,

    /// <summary>Drains nodes, runs a command on their hosts, or restarts them.</summary>
    MaintainNodes,

    /// <summary>Changes labels and taints of nodes.</summary>
    ChangeNodeLabels,

    /// <summary>Installs or updates add-ons of a package.</summary>
    ApplyAddOns,

    /// <summary>Changes settings of the cluster, and keeps or reverts edits by hand.</summary>
    ChangeSettings,

    /// <summary>Backs up the cluster, and verifies the backup.</summary>
    BackUp,

    /// <summary>Returns the cluster to the state of a backup.</summary>
    Restore,

    /// <summary>Cleans the host of a node, and joins it again.</summary>
    RebuildNode,

    /// <summary>Gives an adopted cluster the panel's layout, so that every other change works.</summary>
    TakeOverCluster,

    /// <summary>Moves all nodes from Docker to containerd.</summary>
    ChangeRuntime,

    /// <summary>Lets the cluster's DNS survive the loss of a node.</summary>
    SpreadDns,

    /// <summary>Sets, changes or removes the floating IP of the API.</summary>
    ChangeFloatingIp,

    /// <summary>Sets, changes or removes the floating IP of the gateway.</summary>
    ChangeGatewayIp,

    /// <summary>Loads or removes the owner's images.</summary>
    ChangeImages,

    /// <summary>Updates containerd, runc, the CNI plugins and add-ons.</summary>
    UpdateParts,

    /// <summary>Updates the pod network.</summary>
    UpdatePodNetwork,

    /// <summary>Switches the floating IPs off on hosts that left without being cleaned.</summary>
    SwitchOffFloatingIps,

    /// <summary>Tries on every node what applications need.</summary>
    TestCluster,

    /// <summary>Replaces the administrator's kubeconfig, and takes the rights from the old one.</summary>
    RevokeAdminKubeconfig,

    /// <summary>Restricts the cluster's ports in the nodes' firewalls to its members.</summary>
    RestrictFirewalls,
}

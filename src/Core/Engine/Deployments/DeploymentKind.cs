namespace ClusterPanel.Core.Engine;

// Databases and API clients contain the names, so they never change.
/// <summary>Kind of change that a deployment makes.</summary>
public enum DeploymentKind
{
    /// <summary>Creates the cluster.</summary>
    [DeploymentTitle("Create cluster", "")]
    CreateCluster,

    /// <summary>Adds masters and workers.</summary>
    [DeploymentTitle("Add nodes", "to")]
    AddNodes,

    /// <summary>Removes masters and workers.</summary>
    [DeploymentTitle("Remove nodes", "from")]
    RemoveNodes,

    /// <summary>Replaces a master with a new host.</summary>
    [DeploymentTitle("Replace master")]
    ReplaceMaster,

    /// <summary>Repairs nodes that differ from the cluster's configuration.</summary>
    [DeploymentTitle("Repair nodes", KeepsSpec = true)]
    RepairNodes,

    /// <summary>Cleans every host of the cluster. The cluster does not exist afterwards.</summary>
    [DeploymentTitle("Reset cluster", "")]
    ResetCluster,

    /// <summary>Cleans hosts that are no longer members.</summary>
    [DeploymentTitle("Clean hosts")]
    CleanHosts,

    /// <summary>Renews certificates.</summary>
    [DeploymentTitle("Renew certificates", KeepsSpec = true)]
    RenewCertificates,

    /// <summary>Changes the additional names in the API servers' certificates.</summary>
    [DeploymentTitle("Change API server names")]
    ChangeApiServerNames,

    /// <summary>Frees space in etcd's database and disarms the alarm.</summary>
    [DeploymentTitle("Free space in etcd", KeepsSpec = true)]
    FreeEtcdSpace,

    /// <summary>Changes the quota of etcd's database.</summary>
    [DeploymentTitle("Change etcd's quota")]
    ChangeEtcdQuota,

    /// <summary>Restores etcd from one master's data after a permanent loss of the quorum.</summary>
    [DeploymentTitle("Recover etcd")]
    RecoverEtcd,

    /// <summary>Upgrades the cluster to a newer version of Kubernetes.</summary>
    [DeploymentTitle("Upgrade cluster", "")]
    UpgradeCluster,

    /// <summary>Drains nodes, runs a command on their hosts, or restarts them.</summary>
    [DeploymentTitle("Maintain nodes", KeepsSpec = true)]
    MaintainNodes,

    /// <summary>Changes labels and taints of nodes.</summary>
    [DeploymentTitle("Change labels and taints")]
    ChangeNodeLabels,

    /// <summary>Installs or updates add-ons of a package.</summary>
    [DeploymentTitle("Apply add-ons", "to")]
    ApplyAddOns,
}

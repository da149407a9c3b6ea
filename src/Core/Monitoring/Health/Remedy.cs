namespace ClusterPanel.Core.Monitoring;

// Databases and API clients contain the names, so they never change.
/// <summary>The action that helps with a finding.</summary>
public enum Remedy
{
    /// <summary>Replace the finding's master.</summary>
    Replace,

    /// <summary>Remove the finding's node from the cluster.</summary>
    Remove,

    /// <summary>Repair the finding's node.</summary>
    Repair,

    /// <summary>Clean the finding's host.</summary>
    Clean,

    /// <summary>Look at the finding's node, or at the cluster's events and pods if it names no host.</summary>
    Diagnose,

    /// <summary>Check the panel's access to the finding's host, or to all hosts if it names none.</summary>
    CheckAccess,

    /// <summary>Recover etcd from one master's data.</summary>
    RecoverEtcd,

    /// <summary>Free space in etcd's database.</summary>
    FreeSpace,

    /// <summary>Renew certificates.</summary>
    RenewCertificates,

    /// <summary>Open the finding's deployment.</summary>
    OpenDeployment,

    /// <summary>Complete an upgrade.</summary>
    Upgrade,

    /// <summary>Look at the cluster's backups.</summary>
    Backups,

    /// <summary>Rebuild the finding's node.</summary>
    Rebuild,

    /// <summary>Revert an edit by hand.</summary>
    RevertEdits,

    /// <summary>Spread the cluster's DNS over nodes.</summary>
    SpreadDns,

    /// <summary>Switch the floating IPs off on the finding's host, which has left the cluster.</summary>
    SwitchOffFloatingIps,

    /// <summary>Test the cluster again.</summary>
    TestCluster,

    /// <summary>Extend the CAs, and renew all certificates.</summary>
    ExtendCas,

    /// <summary>Register or build the cluster's package.</summary>
    Packages,

    /// <summary>Load the cluster's own images again.</summary>
    Images,

    /// <summary>Harden the cluster, and encrypt its Secrets.</summary>
    Harden,

    /// <summary>Restrict the cluster's ports in the nodes' firewalls to its members.</summary>
    RestrictFirewalls,
}

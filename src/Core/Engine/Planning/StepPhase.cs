namespace ClusterPanel.Core.Engine;

/// <summary>The purpose under which the page of a deployment groups consecutive stages.</summary>
public enum StepPhase
{
    /// <summary>Checks the cluster.</summary>
    Check,

    /// <summary>Backs up the data.</summary>
    BackUp,

    /// <summary>Prepares hosts.</summary>
    Prepare,

    /// <summary>Installs the package.</summary>
    Install,

    /// <summary>Starts the first master.</summary>
    Init,

    /// <summary>Joins masters.</summary>
    JoinMasters,

    /// <summary>Joins workers.</summary>
    JoinWorkers,

    /// <summary>Drains nodes.</summary>
    Drain,

    /// <summary>Removes nodes from the cluster.</summary>
    Remove,

    /// <summary>Cleans hosts.</summary>
    Clean,

    /// <summary>Repairs nodes.</summary>
    Repair,

    /// <summary>Restores the data.</summary>
    Restore,

    /// <summary>Renews certificates.</summary>
    Renew,

    /// <summary>Upgrades masters.</summary>
    UpgradeMasters,

    /// <summary>Upgrades workers.</summary>
    UpgradeWorkers,

    /// <summary>Maintains masters.</summary>
    MaintainMasters,

    /// <summary>Maintains workers.</summary>
    MaintainWorkers,

    /// <summary>Configures masters.</summary>
    ConfigureMasters,

    /// <summary>Configures nodes.</summary>
    ConfigureNodes,

    /// <summary>Stores the settings.</summary>
    Store,

    /// <summary>Verifies the result.</summary>
    Verify,

    /// <summary>Applies add-ons.</summary>
    AddOns,

    /// <summary>The step prepares the next stage, and belongs to its phase.</summary>
    OfNextStage,
}

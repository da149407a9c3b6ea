namespace ClusterPanel.Core.Engine;

/// <summary>What a step means for the panel's record of the cluster, which changes only when the cluster does.</summary>
public enum StepImpact
{
    /// <summary>The step changes a node or the cluster.</summary>
    Changes,

    /// <summary>The step only checks, backs up, or brings files that nothing uses yet.</summary>
    Prepares,

    /// <summary>
    /// The step starts another control plane. Until then the cluster keeps its settings, and from then on it has the plan's.
    /// </summary>
    ReplacesControlPlane,
}

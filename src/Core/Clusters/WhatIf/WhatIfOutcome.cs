namespace ClusterPanel.Core.Clusters;

/// <summary>Whether something survives the absence of nodes.</summary>
public enum WhatIfOutcome
{
    /// <summary>The panel could not read it.</summary>
    Unknown,

    /// <summary>It does not depend on these nodes.</summary>
    Survives,

    /// <summary>It depends on these nodes, or does not work even with them.</summary>
    AtRisk,
}

namespace ClusterPanel.Core.Clusters;

/// <summary>Whether something survives the absence of nodes.</summary>
public enum WhatIfOutcome
{
    /// <summary>The panel could not read the examined part of the cluster.</summary>
    Unknown,

    /// <summary>The examined part of the cluster does not depend on the absent nodes.</summary>
    Survives,

    /// <summary>The examined part of the cluster depends on the absent nodes, or does not work even with them.</summary>
    AtRisk,
}

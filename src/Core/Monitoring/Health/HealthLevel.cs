namespace ClusterPanel.Core.Monitoring;

// Databases and API clients contain the names, so they never change.
/// <summary>How well a cluster works.</summary>
public enum HealthLevel
{
    /// <summary>The panel cannot see the cluster.</summary>
    Unknown,

    /// <summary>Everything works.</summary>
    Healthy,

    /// <summary>The cluster works, but a part of it does not.</summary>
    Degraded,

    /// <summary>The cluster's API does not respond, or accepts no changes.</summary>
    Down,
}

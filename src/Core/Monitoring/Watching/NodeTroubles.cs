namespace ClusterPanel.Core.Monitoring;

/// <summary>The conditions of a Node that are bad if they are true.</summary>
[Flags]
public enum NodeTroubles
{
    /// <summary>None is true.</summary>
    None = 0,

    /// <summary>It is short of memory.</summary>
    MemoryPressure = 1,

    /// <summary>It is short of disk space.</summary>
    DiskPressure = 2,

    /// <summary>It is short of process IDs.</summary>
    PidPressure = 4,

    /// <summary>Its pod network is not configured.</summary>
    NetworkUnavailable = 8,
}

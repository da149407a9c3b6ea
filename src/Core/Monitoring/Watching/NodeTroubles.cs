namespace ClusterPanel.Core.Monitoring;

/// <summary>The conditions of a Node that are bad if they are true.</summary>
[Flags]
public enum NodeTroubles
{
    /// <summary>The node reports no trouble.</summary>
    None = 0,

    /// <summary>The node is short of memory.</summary>
    MemoryPressure = 1,

    /// <summary>The node is short of disk space.</summary>
    DiskPressure = 2,

    /// <summary>The node is short of process IDs.</summary>
    PidPressure = 4,

    /// <summary>The node's pod network is not configured.</summary>
    NetworkUnavailable = 8,
}

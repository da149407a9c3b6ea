namespace ClusterPanel.Core.Monitoring;

/// <summary>What a node's host uses at the moment.</summary>
/// <param name="Cpus">Number of processors.</param>
/// <param name="CpuPercent">Their usage during one second.</param>
/// <param name="Load">The load average of the last minute.</param>
/// <param name="MemoryBytes">Size of the memory.</param>
/// <param name="MemoryAvailableBytes">Memory that programs can still get.</param>
/// <param name="UptimeSeconds">Time since the host booted.</param>
/// <param name="Disks">The file systems that Kubernetes writes to.</param>
/// <param name="Units">The state of each systemd unit that the node needs, such as <c>active</c>.</param>
public sealed record NodeUsage(
    int Cpus,
    int CpuPercent,
    double Load,
    long MemoryBytes,
    long MemoryAvailableBytes,
    long UptimeSeconds,
    IReadOnlyList<DiskUsage> Disks,
    IReadOnlyDictionary<string, string> Units
);

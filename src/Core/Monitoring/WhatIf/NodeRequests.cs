namespace ClusterPanel.Core.Monitoring;

/// <summary>What the pods of a node request, as <c>kubectl describe node</c> adds it up.</summary>
/// <param name="Node">Name of the Node.</param>
/// <param name="RequestedMilliCpu">Requested CPU, in thousandths of a core.</param>
/// <param name="AllocatableMilliCpu">The CPU that the node has for pods.</param>
/// <param name="RequestedMemoryBytes">Requested memory.</param>
/// <param name="AllocatableMemoryBytes">The memory that the node has for pods.</param>
public sealed record NodeRequests(
    string Node,
    long RequestedMilliCpu,
    long AllocatableMilliCpu,
    long RequestedMemoryBytes,
    long AllocatableMemoryBytes
)
{
    /// <summary>All memory of the node.</summary>
    public long MemoryBytes { get; init; }
}

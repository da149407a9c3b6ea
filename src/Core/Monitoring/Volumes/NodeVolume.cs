namespace ClusterPanel.Core.Monitoring;

/// <summary>A PersistentVolume whose data is on one node.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Claim">The claim that is bound to it, as <c>NAMESPACE/NAME</c>. Null if it is available or released.</param>
/// <param name="Node">The name of that node.</param>
/// <param name="Path">Its folder on the host. Null if only its driver knows it.</param>
public sealed record NodeVolume(string Name, string? Claim, string Node, string? Path)
{
    /// <summary>True if the cluster has no such Node.</summary>
    public bool LacksNode { get; init; }

    /// <summary>The space that its files take. Null if that was not measured.</summary>
    public long? UsedBytes { get; init; }
}

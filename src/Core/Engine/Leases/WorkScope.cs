namespace ClusterPanel.Core.Engine;

/// <summary>
/// Whose deployments and applies this process runs. A panel runs all. The temporary panel of a command runs none until the user has agreed
/// to a change, and then only those of that cluster, so that no other command continues a paused one.
/// </summary>
/// <param name="isLimited">True for the panel of a command.</param>
public sealed class WorkScope(bool isLimited = false)
{
    private volatile Tuple<Guid>? _cluster;

    /// <summary>True if the process works only for <see cref="ClusterId"/>.</summary>
    public bool IsLimited => isLimited;

    /// <summary>The cluster that the command changes, or null.</summary>
    public Guid? ClusterId => _cluster?.Item1;

    /// <summary>Lets the process work for a cluster.</summary>
    public void Allow(Guid clusterId) => _cluster = new(clusterId);

    /// <summary>True if the process works for the cluster.</summary>
    public bool Includes(Guid clusterId) => !IsLimited || ClusterId == clusterId;
}

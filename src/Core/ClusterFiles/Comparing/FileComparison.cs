using ClusterPanel.Core.Builds;
using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.ClusterFiles;

/// <summary>How a cluster differs from a file, as far as the panel's records tell.</summary>
/// <param name="ClusterId">ID of the cluster, which a new one will get.</param>
/// <param name="Cluster">The cluster, or null if the file creates it.</param>
/// <param name="Changes">In the order in which they run. Empty if there is no difference.</param>
/// <param name="Joining">The hosts that become nodes.</param>
/// <param name="Builds">The packages that are missing.</param>
/// <param name="Notes">What differs, but stays.</param>
public sealed record FileComparison(
    ClusterFile File,
    Guid ClusterId,
    Cluster? Cluster,
    IReadOnlyList<FileChange> Changes,
    IReadOnlyList<FileHost> Joining,
    IReadOnlyList<BuildOrder> Builds,
    IReadOnlyList<Message> Notes
)
{
    /// <summary>The hosts that have yet to be added, or lack an approved key or their facts.</summary>
    public IReadOnlyList<FileHost> Unready => [.. Joining.Where(h => !h.IsReady)];

    /// <summary>Why the changes cannot be planned yet, or null.</summary>
    public Message? Obstacle =>
        Unready is [_, ..] hosts ? ApplyMessages.HostsNotReady(hosts.Select(h => h.Name))
        : Builds.Count > 0 ? ApplyMessages.PackagesNotBuilt(Builds.Select(b => b.Version))
        : null;
}

using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Changes;

/// <summary>Has the <see cref="ShownNames"/> of all pages. They only replace names that a page has read with its reader's role.</summary>
public sealed class ShownNamesReader(IHostStore hosts, IClusterStore clusters)
{
    /// <summary>The names of the last reading.</summary>
    public ShownNames Names { get; private set; } = ShownNames.None;

    /// <summary>Reads the inventory and the clusters again.</summary>
    public async Task RefreshAsync(CancellationToken cancellationToken)
    {
        var existing = (await clusters.ListAsync(cancellationToken)).Where(c => c.Status != ClusterStatus.Removed).ToList();
        var nodes = existing.SelectMany(c => c.Spec.Members).ToLookup(m => m.HostId, m => m.NodeName);
        var inventory = await hosts.ListAsync(cancellationToken);
        Names = new(
            [.. inventory.Select(h => (h.Name, h.Address, nodes[h.Id].FirstOrDefault() ?? h.NewName() ?? h.Name))],
            existing.Select(c => c.Name)
        );
    }
}

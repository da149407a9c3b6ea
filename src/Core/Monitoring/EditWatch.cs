using System.Collections.Concurrent;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Edits;
using ClusterPanel.Core.Engine;

namespace ClusterPanel.Core.Monitoring;

/// <summary>Reads the edits by hand again and again, for pages and backups. A panel process has one.</summary>
public sealed class EditWatch
{
    private readonly ConcurrentDictionary<Guid, (string, NodeComparison)> _earlier = new();

    /// <summary>Reads them. Only nodes whose files or settings have changed since the last call run kubeadm.</summary>
    public async Task<HandEdits> ReadAsync(
        Cluster cluster,
        MemberReader members,
        IClusterStore clusters,
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        if (cluster.Spec.Adopted is not null)
        {
            return new([], [], now);
        }

        var found = await Reader(cluster.Id, members, new(clusters)).ReadAsync(cluster.Spec, cancellationToken);
        return found.Describe(new EditFold(cluster.Spec, found, found.Edits, cluster.Spec.Version).Refused, now);
    }

    internal EditReader Reader(Guid clusterId, MemberReader members, SettingSecrets secrets) =>
        new(clusterId, members, secrets) { Earlier = _earlier };
}

using ClusterPanel.Core.Access;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Core.Changes;

/// <summary>Tells owners what they would lose with a node on which the panel runs.</summary>
public sealed class PanelNodeService(IAccess access, IClusterStore clusters, IPackageStore packages, PanelIdentity panel)
{
    /// <summary>That node, and the files on it that a restore of the cluster needs. Null if the panel runs on none of its nodes.</summary>
    /// <exception cref="NotFoundException">The cluster does not exist.</exception>
    public async Task<(string Node, IReadOnlyList<string> Paths)?> FindAsync(Guid clusterId, CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Operator, cancellationToken);
        var cluster = await clusters.FindAsync(clusterId, cancellationToken)
            ?? throw new NotFoundException(BackupChangeMessages.ClusterMissing);
        if (panel.Server.Among(cluster.Spec.Members) is not { } node)
        {
            return null;
        }

        var package = await packages.FindAsync(cluster.Spec.PackageId, cancellationToken);
        return (node.NodeName, package is null ? panel.Server.RecoveryPaths : [.. panel.Server.RecoveryPaths, package.Path]);
    }
}

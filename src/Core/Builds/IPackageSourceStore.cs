using ClusterPanel.Core.Access;

namespace ClusterPanel.Core.Builds;

/// <summary>Stores the sources, encrypted.</summary>
public interface IPackageSourceStore
{
    /// <summary>The sources with their passwords.</summary>
    Task<PackageSources> ReadAsync(CancellationToken cancellationToken);

    /// <summary>Replaces the sources, in one transaction with the audit entry.</summary>
    Task SaveAsync(PackageSources sources, AuditEntry entry, CancellationToken cancellationToken);
}

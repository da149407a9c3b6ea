using ClusterPanel.Core.Access;

namespace ClusterPanel.Core.Builds;

/// <summary>Stores the sources, encrypted.</summary>
public interface IPackageSourceStore
{
    /// <summary>The sources with their passwords.</summary>
    Task<PackageSources> ReadAsync(CancellationToken cancellationToken);

    /// <summary>Replaces the sources, in one transaction with the audit entry.</summary>
    Task SaveAsync(PackageSources sources, AuditEntry entry, CancellationToken cancellationToken);

    /// <summary>What look-ups at the sources have found.</summary>
    Task<IReadOnlyList<SeenVersion>> ReadLookedUpAsync(CancellationToken cancellationToken);

    /// <summary>Replaces <see cref="ReadLookedUpAsync"/>.</summary>
    Task SaveLookedUpAsync(IReadOnlyList<SeenVersion> versions, CancellationToken cancellationToken);
}

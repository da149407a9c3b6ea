using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Builds;

/// <summary>Asks sources for small files while a person waits.</summary>
public interface ISourceProbe
{
    /// <summary>Checks the settings, and contacts nobody.</summary>
    /// <exception cref="InvalidInputException">A field is invalid.</exception>
    void Validate(PackageSources sources);

    /// <summary>Asks the source of each of upstream's servers for a sample.</summary>
    Task<IReadOnlyList<SourceTest>> TestAsync(PackageSources sources, CancellationToken cancellationToken);

    /// <summary>The newest patch of each minor version that Kubernetes supports, newest first.</summary>
    /// <exception cref="ConflictException">The source does not say.</exception>
    Task<IReadOnlyList<KubernetesVersion>> VersionsAsync(PackageSources sources, CancellationToken cancellationToken);

    /// <summary>The patch that a build would take of each <see cref="PartLine"/>, without those for which the source cannot say.</summary>
    Task<IReadOnlyList<SeenVersion>> PatchesAsync(PackageSources sources, CancellationToken cancellationToken);
}

/// <summary>What a source has answered.</summary>
/// <param name="Purpose">What builds need it for.</param>
/// <param name="Upstream">Upstream's server.</param>
/// <param name="Source">The server or folder that was asked for it.</param>
/// <param name="Responds">True also if it only lacks the sample, as a mirror of other versions does.</param>
/// <param name="Problem">Why the sample did not arrive or cannot be read, or null.</param>
public sealed record SourceTest(Message Purpose, string Upstream, string Source, bool Responds, Message? Problem);

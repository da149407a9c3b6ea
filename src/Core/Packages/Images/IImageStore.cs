namespace ClusterPanel.Core.Packages;

/// <summary>The uploaded images on the panel's disk. Those that nothing has needed for a week are deleted.</summary>
public interface IImageStore
{
    /// <summary>All images, the newest first. An image for several architectures is listed for each.</summary>
    IReadOnlyList<OwnImage> List();

    /// <summary>Checks an archive of "docker save", "podman save" or "ctr images export", and stores its images.</summary>
    /// <param name="path">The archive, which can be compressed.</param>
    /// <param name="sha256">Its expected SHA-256, or null.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <exception cref="InvalidInputException">Nodes could not import the file, or it has another SHA-256.</exception>
    /// <exception cref="ConflictException">The disk has not enough space.</exception>
    Task<IReadOnlyList<OwnImage>> AddAsync(string path, string? sha256, CancellationToken cancellationToken);

    /// <summary>Path of the image's archive, or null if the panel does not have it.</summary>
    string? PathOf(OwnImage image);
}

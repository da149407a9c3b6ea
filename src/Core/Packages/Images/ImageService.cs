using ClusterPanel.Core.Access;

namespace ClusterPanel.Core.Packages;

/// <summary>Receives the owner's images. Their archives are uploaded like packages, by <see cref="IncomingPackageService"/>.</summary>
public sealed class ImageService(IAccess access, IImageStore store, IIncomingPackages incoming, IAuditStore audit)
{
    /// <summary>The uploaded images, the newest first.</summary>
    public async Task<IReadOnlyList<OwnImage>> ListAsync(CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Viewer, cancellationToken);
        return store.List();
    }

    /// <summary>Checks a complete upload, and stores its images. It changes no cluster.</summary>
    /// <param name="id">ID of the upload.</param>
    /// <param name="sha256">The SHA-256 that the client has computed, or null.</param>
    /// <param name="cancellationToken">Cancels the call. The upload stays.</param>
    /// <exception cref="KeyNotFoundException">The upload does not exist.</exception>
    /// <exception cref="InvalidInputException">Nodes could not import the file, or it has another SHA-256.</exception>
    /// <exception cref="ConflictException">The upload is incomplete, or the disk has not enough space.</exception>
    public async Task<IReadOnlyList<OwnImage>> FinishAsync(Guid id, string? sha256, CancellationToken cancellationToken)
    {
        var actor = await access.RequireAsync(Role.Operator, cancellationToken);
        var expected = Sha256Text.Parse(sha256);
        var upload = incoming.RequireWholeUpload(id);
        try
        {
            var images = await store.AddAsync(incoming.PathOf(upload), expected ?? upload.Sha256, cancellationToken);
            await audit.AddAsync(actor.Did("images.upload", ImageMessages.Audited(upload.FileName)), cancellationToken);
            incoming.Delete(id);
            return images;
        }
        catch (InvalidInputException)
        {
            // The upload is deleted, because its bytes would fail again.
            incoming.Delete(id);
            throw;
        }
    }
}

namespace ClusterPanel.Core.Packages;

/// <summary>Packages that are being transferred to the panel's disk.</summary>
public interface IIncomingPackages
{
    /// <summary>All transfers, sorted by name.</summary>
    IReadOnlyList<IncomingPackage> List();

    /// <summary>The transfer with this ID, or null.</summary>
    IncomingPackage? Find(Guid id);

    /// <summary>
    /// Starts a transfer, or continues an incomplete one with the same name and size, or from the same URL. The result contains the number
    /// of received bytes.
    /// </summary>
    /// <param name="package">The package to receive.</param>
    /// <param name="address">The complete URL for a download, or null for an upload.</param>
    /// <exception cref="ConflictException">The disk has not enough space.</exception>
    IncomingPackage Begin(IncomingPackage package, PackageAddress? address);

    /// <summary>Continues a stopped download.</summary>
    void Resume(Guid id);

    /// <summary>
    /// Writes the content after the first <paramref name="offset"/> bytes. If the connection is lost, the received part stays.
    /// </summary>
    /// <exception cref="KeyNotFoundException">The transfer does not exist.</exception>
    /// <exception cref="ConflictException">
    /// The panel has fewer bytes than that, another request is writing, or the disk is full.
    /// </exception>
    Task<IncomingPackage> AppendAsync(Guid id, long offset, Stream content, CancellationToken cancellationToken);

    /// <summary>Path of the package's file.</summary>
    string PathOf(IncomingPackage package);

    /// <summary>Ends the transfer of a package that is now registered. Its file stays.</summary>
    void Complete(IncomingPackage package);

    /// <summary>Stops a transfer until a user resumes it.</summary>
    /// <param name="problem">The reason, and what to do.</param>
    /// <param name="keepContent">False if the received part is useless.</param>
    void Stop(IncomingPackage package, Message problem, bool keepContent);

    /// <summary>Cancels a transfer and deletes the received part.</summary>
    void Delete(Guid id);

    /// <summary>The upload with this ID, if all of its bytes have arrived.</summary>
    /// <exception cref="KeyNotFoundException">The upload does not exist.</exception>
    /// <exception cref="ConflictException">It is incomplete.</exception>
    sealed IncomingPackage RequireWholeUpload(Guid id) =>
        Find(id) switch
        {
            { Address: null, IsWhole: true } upload => upload,
            { Address: null } upload => throw new ConflictException(PackageMessages.UploadIncomplete(upload)),
            _ => throw new NotFoundException(PackageMessages.UploadMissing),
        };
}

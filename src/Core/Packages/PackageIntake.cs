namespace ClusterPanel.Core.Packages;

/// <summary>Reads, checks and registers packages that the panel has received.</summary>
public sealed class PackageIntake(IPackageStore store, IPackageReader reader, IIncomingPackages incoming)
{
    /// <summary>Registers a received package. Deletes an invalid one, because the same bytes would fail again.</summary>
    /// <param name="package">The complete package.</param>
    /// <param name="sha256">The expected SHA-256, or null for the one in <paramref name="package"/>.</param>
    /// <param name="cancellationToken">Cancels the call. The received file stays.</param>
    /// <exception cref="InvalidInputException">The file is not a package, or has another SHA-256.</exception>
    /// <exception cref="ConflictException">A package with the same content is registered.</exception>
    public async Task<OfflinePackage> AcceptAsync(IncomingPackage package, string? sha256, CancellationToken cancellationToken)
    {
        try
        {
            var path = incoming.PathOf(package);
            var offlinePackage = await ReadAsync(package, path, cancellationToken);
            if ((sha256 ?? package.Sha256) is { } expected && offlinePackage.Sha256 != expected)
            {
                throw new InvalidInputException(
                    "sha256",
                    PackageMessages.ChecksumDiffers(package.FileName, offlinePackage.Sha256, expected)
                );
            }

            // Not null if the panel was killed after it had registered the package.
            var registered = await RegisteredAsync(path, cancellationToken);
            if (registered is null)
            {
                _ = incoming.Find(package.Id) ?? throw new NotFoundException(PackageMessages.TransferCanceled);
                offlinePackage.HostAddress = package.HostAddress;
                registered = await store.AddAsync(
                    offlinePackage,
                    package.By.Did(
                        "package.register",
                        PackageMessages.AuditedPackage(offlinePackage.FileName),
                        null,
                        PackageMessages.PackageReceived(package, path, offlinePackage.Sha256)
                    ),
                    cancellationToken
                );
            }

            incoming.Complete(package);
            return registered;
        }
        catch (Exception e) when (e is InvalidInputException or ConflictException)
        {
            // The package may be registered nevertheless: by a commit whose response was lost, or by another request for the same upload.
            // A registered package needs its file, so the file must not be deleted below.
            if (await RegisteredAsync(incoming.PathOf(package), cancellationToken) is { } registered)
            {
                incoming.Complete(package);
                return registered;
            }

            // An upload reports the error in its response. For a download, the list of transfers shows it.
            if (package.Address is null)
            {
                incoming.Delete(package.Id);
            }
            else
            {
                incoming.Stop(package, e.Reason, keepContent: false);
            }

            throw;
        }
    }

    private async Task<OfflinePackage?> RegisteredAsync(string path, CancellationToken cancellationToken) =>
        (await store.ListAsync(cancellationToken)).FirstOrDefault(p => p.Path == path);

    // The reader's errors name the field of a path on the panel's server. Here the user has sent a file or a URL.
    private async Task<OfflinePackage> ReadAsync(IncomingPackage package, string path, CancellationToken cancellationToken)
    {
        try
        {
            return await reader.ReadAsync(path, cancellationToken);
        }
        catch (InvalidInputException e)
        {
            throw new InvalidInputException(package.Address is null ? "file" : "address", e.Reason);
        }
    }
}

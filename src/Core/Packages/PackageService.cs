using ClusterPanel.Core.Access;

namespace ClusterPanel.Core.Packages;

/// <summary>Registers offline packages and checks them before a host uses them.</summary>
public sealed class PackageService(IAccess access, IPackageStore store, IPackageReader reader, IPackageFolders folders)
{
    // PATH_MAX of Linux.
    private const int MaxPathLength = 4096;

    /// <summary>All packages.</summary>
    public async Task<IReadOnlyList<OfflinePackage>> ListAsync(CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Viewer, cancellationToken);
        return await store.ListAsync(cancellationToken);
    }

    /// <summary>The package with this ID, or null.</summary>
    public async Task<OfflinePackage?> FindAsync(Guid id, CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Viewer, cancellationToken);
        return await store.FindAsync(id, cancellationToken);
    }

    /// <summary>A package whose file the caller may download. The owner's manifests in it can have secrets, so Viewers may not.</summary>
    /// <exception cref="KeyNotFoundException">The package does not exist.</exception>
    /// <exception cref="ConflictException">Its file is no longer the registered one.</exception>
    public async Task<OfflinePackage> ForDownloadAsync(Guid id, CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Operator, cancellationToken);
        var package = await store.FindAsync(id, cancellationToken) ?? throw new NotFoundException(PackageMessages.PackageMissing);
        return package.Obstacle is { } obstacle ? throw new ConflictException(obstacle) : package;
    }

    /// <summary>The packages at a path on the panel's server: the file itself, or the packages in a folder.</summary>
    /// <exception cref="InvalidInputException">The path is invalid, or the folder contains no package.</exception>
    public async Task<IReadOnlyList<string>> FindAtAsync(string path, CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Operator, cancellationToken);
        return folders.FindAt(FullPath(path));
    }

    /// <summary>Registers the archive at a path on the panel's server.</summary>
    /// <exception cref="InvalidInputException">The path or the archive is invalid.</exception>
    /// <exception cref="ConflictException">A package with the same content is registered.</exception>
    public async Task<OfflinePackage> RegisterAsync(string path, CancellationToken cancellationToken)
    {
        return await RegisterAsync(await access.RequireAsync(Role.Operator, cancellationToken), path, cancellationToken);
    }

    /// <summary>Registers a package that the panel's settings name. This needs no signed-in user.</summary>
    /// <exception cref="InvalidInputException">The path or the archive is invalid.</exception>
    /// <exception cref="ConflictException">A package with the same content is registered.</exception>
    public Task<OfflinePackage> RegisterSettingAsync(string path, CancellationToken cancellationToken) =>
        RegisterAsync(Actor.Panel, path, cancellationToken);

    private async Task<OfflinePackage> RegisterAsync(Actor actor, string path, CancellationToken cancellationToken)
    {
        var package = await reader.ReadAsync(FullPath(path), cancellationToken);
        return await store.AddAsync(
            package,
            actor.Did(
                "package.register",
                PackageMessages.AuditedPackage(package.FileName),
                null,
                PackageMessages.PackageRegistered(package)
            ),
            cancellationToken
        );
    }

    /// <summary>Sets the URL from which hosts download a package. Without one, the panel sends it over SSH.</summary>
    /// <param name="id">ID of the package.</param>
    /// <param name="address">The URL, see <see cref="OfflinePackage.HostAddress"/>. Null or empty selects SSH.</param>
    /// <exception cref="KeyNotFoundException">The package does not exist.</exception>
    /// <exception cref="InvalidInputException">The text is not a URL that hosts can use.</exception>
    public async Task<OfflinePackage> SetHostAddressAsync(Guid id, string? address, CancellationToken cancellationToken)
    {
        var actor = await access.RequireAsync(Role.Operator, cancellationToken);
        var package = await store.FindAsync(id, cancellationToken) ?? throw new NotFoundException(PackageMessages.PackageMissing);
        var before = package.HostAddress;
        package.HostAddress = PackageAddress.ParseForHosts(address, "address");
        await store.UpdateAsync(
            package,
            actor.Did(
                "package.host-address",
                PackageMessages.AuditedPackage(package.FileName),
                before ?? PackageMessages.SentOverSsh,
                package.HostAddress ?? PackageMessages.SentOverSsh
            ),
            cancellationToken
        );
        return package;
    }

    private static string FullPath(string path) =>
        InputText.IsName(path, MaxPathLength) && Path.IsPathFullyQualified(path.Trim())
            ? path.Trim()
            : throw new InvalidInputException("path", PackageMessages.PathInvalid);
}

using ClusterPanel.Core.Access;

namespace ClusterPanel.Core.Packages;

/// <summary>Transfers packages to the panel: uploads, and downloads from a URL.</summary>
public sealed class IncomingPackageService(IAccess access, IIncomingPackages incoming, PackageIntake intake, IAuditStore audit)
{
    /// <summary>The maximum size of a package, in bytes.</summary>
    public const long LargestPackage = 16L * 1024 * 1024 * 1024;

    /// <summary>All transfers, sorted by name.</summary>
    public async Task<IReadOnlyList<IncomingPackage>> ListAsync(CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Viewer, cancellationToken);
        return incoming.List();
    }

    /// <summary>Starts an upload, or continues an interrupted one with the same name and size.</summary>
    /// <param name="fileName">Name of the file. Folders in it are removed.</param>
    /// <param name="size">Size in bytes.</param>
    /// <param name="sha256">The expected SHA-256. It can also be sent at the end.</param>
    /// <param name="hostAddress">The URL for hosts, see <see cref="OfflinePackage.HostAddress"/>.</param>
    /// <exception cref="InvalidInputException">A field is invalid.</exception>
    /// <exception cref="ConflictException">The disk has not enough space.</exception>
    public async Task<IncomingPackage> BeginUploadAsync(
        string? fileName,
        long size,
        string? sha256,
        string? hostAddress,
        CancellationToken cancellationToken
    )
    {
        var actor = await access.RequireAsync(Role.Operator, cancellationToken);
        if (fileName is null || !InputText.IsName(fileName, 255) || PackageFileName.Of(fileName) is not { } name)
        {
            throw new InvalidInputException("fileName", PackageMessages.FileNameInvalid);
        }

        if (size is <= 0 or > LargestPackage)
        {
            throw new InvalidInputException("size", PackageMessages.SizeInvalid);
        }

        var package = new IncomingPackage
        {
            FileName = name,
            Size = size,
            Sha256 = Sha256Text.Parse(sha256),
            HostAddress = PackageAddress.ParseForHosts(hostAddress, "hostAddress"),
            By = actor,
        };
        return incoming.Begin(package, null);
    }

    /// <summary>Starts a download in the background, or continues a stopped one.</summary>
    /// <param name="address">URL of the package.</param>
    /// <param name="sha256">The expected SHA-256, or null.</param>
    /// <param name="hostAddress">The URL for hosts, see <see cref="OfflinePackage.HostAddress"/>.</param>
    /// <exception cref="InvalidInputException">A field is invalid.</exception>
    /// <exception cref="ConflictException">The disk has not enough space.</exception>
    public async Task<IncomingPackage> FetchAsync(string? address, string? sha256, string? hostAddress, CancellationToken cancellationToken)
    {
        var actor = await access.RequireAsync(Role.Operator, cancellationToken);
        var source = PackageAddress.Parse(address, "address");
        var package = new IncomingPackage
        {
            FileName = source.FileName,
            Address = source.Shown,
            Sha256 = Sha256Text.Parse(sha256),
            HostAddress = PackageAddress.ParseForHosts(hostAddress, "hostAddress"),
            By = actor,
        };
        await audit.AddAsync(
            actor.Asked("package.fetch", PackageMessages.AuditedDownload(package.FileName, source.Shown)),
            cancellationToken
        );
        return incoming.Begin(package, source);
    }

    /// <summary>Continues a stopped download from the original URL.</summary>
    public async Task ResumeAsync(Guid id, CancellationToken cancellationToken)
    {
        var actor = await access.RequireAsync(Role.Operator, cancellationToken);
        if (incoming.Find(id) is { Address: { } address, IsStopped: true } package)
        {
            await audit.AddAsync(
                actor.Asked("package.fetch", PackageMessages.AuditedDownload(package.FileName, address)),
                cancellationToken
            );
            incoming.Resume(id);
        }
    }

    /// <summary>Receives a part of an upload.</summary>
    /// <param name="id">ID of the upload.</param>
    /// <param name="offset">Position of the part in the file.</param>
    /// <param name="content">The content. If the connection is lost, the received bytes stay.</param>
    /// <exception cref="KeyNotFoundException">The upload does not exist.</exception>
    /// <exception cref="ConflictException">
    /// The panel has fewer bytes than the offset, another request is writing, or the disk is full.
    /// </exception>
    public async Task<IncomingPackage> AppendAsync(Guid id, long offset, Stream content, CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Operator, cancellationToken);
        var package = incoming.Find(id);
        if (package is { Address: not null })
        {
            throw new ConflictException(PackageMessages.UploadNotAccepted);
        }

        // Another client has completed the same upload, and the panel may already be reading the file.
        if (package is { IsWhole: true })
        {
            return package;
        }

        return await incoming.AppendAsync(id, offset, content, cancellationToken);
    }

    /// <summary>Reads, checks and registers a complete upload.</summary>
    /// <param name="id">ID of the upload.</param>
    /// <param name="sha256">The SHA-256 that the client has computed, or null.</param>
    /// <param name="cancellationToken">Cancels the call. The upload stays.</param>
    /// <exception cref="KeyNotFoundException">The upload does not exist.</exception>
    /// <exception cref="InvalidInputException">The file is not a package, or has another SHA-256.</exception>
    /// <exception cref="ConflictException">The upload is incomplete, or a package with the same content is registered.</exception>
    public async Task<OfflinePackage> FinishAsync(Guid id, string? sha256, CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Operator, cancellationToken);
        var expected = Sha256Text.Parse(sha256);
        return await intake.AcceptAsync(incoming.RequireWholeUpload(id), expected, cancellationToken);
    }

    /// <summary>Cancels a transfer and deletes the received part.</summary>
    public async Task DeleteAsync(Guid id, CancellationToken cancellationToken)
    {
        var actor = await access.RequireAsync(Role.Operator, cancellationToken);
        if (incoming.Find(id) is { } package)
        {
            incoming.Delete(id);
            await audit.AddAsync(actor.Did("package.give-up", PackageMessages.AuditedTransfer(package.FileName)), cancellationToken);
        }
    }
}

using ClusterPanel.Core;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Packages;
using ClusterPanel.Web.Api.Contracts;
using Microsoft.AspNetCore.Http.HttpResults;
using Role = ClusterPanel.Core.Access.Role;

namespace ClusterPanel.Web.Api;

/// <summary>Offline packages.</summary>
internal static class PackagesApi
{
    /// <summary>A package to register.</summary>
    /// <param name="Path">Full path on the panel's server.</param>
    internal sealed record Register(string? Path);

    /// <summary>URL from which hosts download a package.</summary>
    /// <param name="Address">An HTTP or HTTPS URL without secrets; null to send the package over SSH.</param>
    internal sealed record HostAddress(string? Address);

    public static void Map(RouteGroupBuilder group)
    {
        group.MapGet("", ListAsync).WithSummary("List packages, newest version first");
        group.MapPost("", RegisterAsync).WithSummary("Check and register a package");
        group.MapGet("/{id:guid}", FindAsync).WithSummary("Get a package with its images, binaries and notes");
        group
            .MapGet("/{id:guid}/file", FileAsync)
            .Produces<Stream>(StatusCodes.Status200OK, "application/gzip")
            .WithMetadata(new NeedsRole(Role.Operator))
            .WithSummary("Download a package; takes Range");
        group
            .MapGet("/{id:guid}/manifest.json", ManifestAsync)
            .Produces<object>()
            .WithSummary("Get the parts of a built package, with sources and checksums");
        group
            .MapGet("/files", FindAtAsync)
            .WithMetadata(new NeedsRole(Role.Operator))
            .WithSummary("List the packages in a folder on the panel's server");
        group
            .MapPut("/{id:guid}/host-address", SetHostAddressAsync)
            .WithSummary("Set the URL from which hosts download a package, or none to send it over SSH");
        group
            .MapDelete("/{id:guid}", DeleteAsync)
            .WithSummary(
                "Remove a package that no cluster needs, and the file unless it was registered by path. If backups need it, use force"
            );
    }

    public static async Task<FileStreamHttpResult> FileAsync(Guid id, PackageService packages, CancellationToken cancellationToken)
    {
        var package = await packages.ForDownloadAsync(id, cancellationToken);
        return TypedResults.File(
            File.OpenRead(package.Path),
            "application/gzip",
            package.FileName,
            entityTag: new($"\"{package.Sha256}\""),
            enableRangeProcessing: true
        );
    }

    public static async Task<ContentHttpResult> ManifestAsync(Guid id, PackageService packages, CancellationToken cancellationToken) =>
        await packages.FindAsync(id, cancellationToken) is { Manifest.Parts.Count: > 0 } package
            ? TypedResults.Text(package.Manifest.PartsJson, "application/json")
            : throw new NotFoundException(ApiMessages.PackageManifestNotFound);

    private static async Task<Page<PackageAnswer>> ListAsync(
        int? skip,
        int? take,
        PackageService packages,
        CancellationToken cancellationToken
    ) => Page<PackageAnswer>.Of(await packages.ListAsync(cancellationToken), skip, take, PackageAnswer.Of);

    private static async Task<Created<PackageAnswer>> RegisterAsync(
        Register body,
        PackageService packages,
        CancellationToken cancellationToken
    ) =>
        TypedResults.Created(
            $"{ApiRoutes.Root}/packages",
            PackageAnswer.Of(await packages.RegisterAsync(body.Path ?? "", cancellationToken))
        );

    private static async Task<PackageDetails> FindAsync(Guid id, PackageService packages, CancellationToken cancellationToken) =>
        new(await packages.FindAsync(id, cancellationToken) ?? throw new NotFoundException(ApiMessages.PackageNotFound));

    private static Task<IReadOnlyList<string>> FindAtAsync(string? path, PackageService packages, CancellationToken cancellationToken) =>
        packages.FindAtAsync(path ?? "", cancellationToken);

    private static async Task<PackageAnswer> SetHostAddressAsync(
        Guid id,
        HostAddress body,
        PackageService packages,
        CancellationToken cancellationToken
    ) => PackageAnswer.Of(await packages.SetHostAddressAsync(id, body.Address, cancellationToken));

    private static async Task<NoContent> DeleteAsync(Guid id, bool? force, PackageRemoval removal, CancellationToken cancellationToken)
    {
        await removal.RemoveAsync(id, force == true, cancellationToken);
        return TypedResults.NoContent();
    }
}

using ClusterPanel.Core.Packages;
using ClusterPanel.Web.Api.Contracts;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace ClusterPanel.Web.Api;

/// <summary>Packages in transfer to the panel: uploads and downloads.</summary>
internal static class IncomingPackagesApi
{
    /// <summary>An upload (file name and size) or a download (URL). The same request again resumes an interrupted one.</summary>
    /// <param name="FileName">For an upload: the file name.</param>
    /// <param name="Size">For an upload: the size in bytes.</param>
    /// <param name="Address">For a download: the HTTP or HTTPS URL.</param>
    /// <param name="Sha256">Expected SHA-256. Default: read from a .sha256 file next to the URL, if there is one.</param>
    /// <param name="HostAddress">URL from which hosts download the package later. Default: the panel sends it over SSH.</param>
    internal sealed record Bring(string? FileName, long? Size, string? Address, string? Sha256, string? HostAddress);

    /// <summary>Completes an upload.</summary>
    /// <param name="Sha256">SHA-256 of the file, as computed by the sender.</param>
    internal sealed record Finish(string? Sha256);

    public static void Map(RouteGroupBuilder group)
    {
        group.MapGet("", ListAsync).WithSummary("List uploads and downloads in progress");
        group.MapPost("", BringAsync).WithSummary("Start an upload, or let the panel download a URL; resumes an interrupted one");
        group
            .MapPut("/{id:guid}", AppendAsync)
            .WithMetadata(new DisableRequestSizeLimitAttribute())
            .WithSummary("Send the file, or with Content-Range (curl -C) the part after the received bytes");
        group.MapPost("/{id:guid}/finish", FinishAsync).WithSummary("Check and register a complete upload");
        group.MapDelete("/{id:guid}", DeleteAsync).WithSummary("Cancel a transfer and delete the received part");
    }

    /// <summary>Stores the request's body at the position in Content-Range, or from the beginning without that header.</summary>
    public static Task<IncomingPackage> ReceiveAsync(Guid id, HttpContext context, IncomingPackageService incoming)
    {
        var range = context.Request.GetTypedHeaders().ContentRange;
        return range is null && context.Request.Headers.ContentRange.Count == 0 || range is { HasRange: true, Unit.Value: "bytes" }
            ? incoming.AppendAsync(id, range?.From ?? 0, context.Request.Body, context.RequestAborted)
            : throw new Core.InvalidInputException("Content-Range", ApiMessages.ContentRangeInvalid);
    }

    private static async Task<IReadOnlyList<IncomingAnswer>> ListAsync(
        IncomingPackageService incoming,
        CancellationToken cancellationToken
    ) => [.. (await incoming.ListAsync(cancellationToken)).Select(ContractMapping.ToContract)];

    private static async Task<Accepted<IncomingAnswer>> BringAsync(
        Bring body,
        IncomingPackageService incoming,
        CancellationToken cancellationToken
    )
    {
        if (body.Address is not null && (body.FileName is not null || body.Size is not null))
        {
            throw new Core.InvalidInputException("address", ApiMessages.TransferInvalid);
        }

        var started = body.Address is not null
            ? await incoming.FetchAsync(body.Address, body.Sha256, body.HostAddress, cancellationToken)
            : await incoming.BeginUploadAsync(body.FileName, body.Size ?? 0, body.Sha256, body.HostAddress, cancellationToken);
        return TypedResults.Accepted($"{ApiRoutes.Root}/packages/incoming/{started.Id}", started.ToContract());
    }

    private static async Task<IncomingAnswer> AppendAsync(Guid id, HttpContext context, IncomingPackageService incoming) =>
        ContractMapping.ToContract(await ReceiveAsync(id, context, incoming));

    private static async Task<Created<PackageAnswer>> FinishAsync(
        Guid id,
        Finish body,
        IncomingPackageService incoming,
        CancellationToken cancellationToken
    ) =>
        TypedResults.Created(
            $"{ApiRoutes.Root}/packages",
            PackageAnswer.Of(await incoming.FinishAsync(id, body.Sha256, cancellationToken))
        );

    private static async Task<NoContent> DeleteAsync(Guid id, IncomingPackageService incoming, CancellationToken cancellationToken)
    {
        await incoming.DeleteAsync(id, cancellationToken);
        return TypedResults.NoContent();
    }
}

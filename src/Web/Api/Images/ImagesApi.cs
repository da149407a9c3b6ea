using ClusterPanel.Core;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Packages;
using Microsoft.AspNetCore.Http.HttpResults;

namespace ClusterPanel.Web.Api;

/// <summary>An uploaded image.</summary>
/// <param name="Name">Its full name.</param>
/// <param name="Architecture">The architecture of the nodes that can run it.</param>
/// <param name="Size">Bytes that a node gets, together with the images that share a large layer with it.</param>
/// <param name="UploadedAt">When the panel has received it.</param>
internal sealed record ImageAnswer(string Name, string Architecture, long Size, DateTimeOffset UploadedAt)
{
    public static IReadOnlyList<ImageAnswer> Of(IEnumerable<OwnImage>? images) =>
        [.. (images ?? []).Select(i => new ImageAnswer(i.Name, i.Architecture, i.Size, i.UploadedAt))];
}

/// <summary>The owner's images on the panel, and in a cluster.</summary>
internal static class ImagesApi
{
    /// <summary>An archive of images that the panel has received.</summary>
    /// <param name="UploadId">ID of a complete upload from POST /packages/incoming.</param>
    /// <param name="Sha256">SHA-256 of the file, as computed by the sender.</param>
    internal sealed record UploadedImages(Guid? UploadId, string? Sha256);

    public static void Map(RouteGroupBuilder group)
    {
        group.MapGet("/images", ListAsync).WithSummary("List the uploaded images, the newest first");
        group.MapPost("/images", AddAsync).WithSummary("Check a complete upload of docker save, and store its images; changes no cluster");
        group.MapGet("/clusters/{id:guid}/images", ListOfClusterAsync).WithSummary("List the uploaded images that a cluster's nodes have");
    }

    private static async Task<IReadOnlyList<ImageAnswer>> ListAsync(ImageService images, CancellationToken cancellationToken) =>
        ImageAnswer.Of(await images.ListAsync(cancellationToken));

    private static async Task<Created<IReadOnlyList<ImageAnswer>>> AddAsync(
        UploadedImages body,
        ImageService images,
        CancellationToken cancellationToken
    )
    {
        var id = body.UploadId ?? throw new InvalidInputException("uploadId", ApiMessages.UploadIdMissing);
        return TypedResults.Created(
            $"{ApiRoutes.Root}/images",
            ImageAnswer.Of(await images.FinishAsync(id, body.Sha256, cancellationToken))
        );
    }

    private static async Task<IReadOnlyList<ImageAnswer>> ListOfClusterAsync(
        Guid id,
        ClusterService clusters,
        CancellationToken cancellationToken
    ) => ImageAnswer.Of((await ClustersApi.RequireAsync(id, clusters, cancellationToken)).Spec.Images);
}

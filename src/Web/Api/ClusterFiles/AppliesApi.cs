using ClusterPanel.Core;
using ClusterPanel.Core.ClusterFiles;
using ClusterPanel.Web.Api.Changes;
using ClusterPanel.Web.Api.Contracts;
using Microsoft.AspNetCore.Http.HttpResults;

namespace ClusterPanel.Web.Api;

/// <summary>Cluster files: exporting, comparing and applying them.</summary>
internal static class AppliesApi
{
    public static void Map(RouteGroupBuilder api)
    {
        const string Tag = "Cluster files";
        api.MapGet("/clusters/{id:guid}/file", ExportAsync)
            .WithTags(Tag)
            .Produces<string>(StatusCodes.Status200OK, "application/yaml")
            .WithSummary("Export a cluster's file, without secrets");
        var group = api.MapGroup("/applies").WithTags(Tag);
        group
            .MapPost("/diff", DiffAsync)
            .WithMetadata(new NeedsRole(Core.Access.Role.Viewer))
            .WithSummary("Compare a file with its cluster; changes nothing");
        group.MapPost("/hosts", AddHostsAsync).WithSummary("Add the hosts of a file that the panel lacks, and read their host keys");
        group.MapPost("", ApplyAsync).WithSummary("Apply a file; with dryRun=true, only check and plan");
        group.MapGet("", ListAsync).WithSummary("List the applies that have not ended");
        group.MapGet("/{id:guid}", GetAsync).WithSummary("Get an apply with its deployments");
        group.MapPost("/{id:guid}/cancel", CancelAsync).WithSummary("Drop the changes that have not started");
    }

    public static async Task<IResult> ExportAsync(
        Guid id,
        Core.Changes.ClusterService clusters,
        ClusterFileService files,
        CancellationToken cancellationToken
    )
    {
        return await clusters.FindAsync(id, cancellationToken) is { } cluster
            ? Results.File(
                System.Text.Encoding.UTF8.GetBytes(await files.ExportAsync(id, cancellationToken)),
                "application/yaml",
                $"{cluster.Name}.yaml"
            )
            : Results.NotFound();
    }

    private static async Task<DiffAnswer> DiffAsync(
        ApplyBody body,
        ClusterFileService files,
        ApplyService applies,
        CancellationToken cancellationToken
    ) => DiffAnswer.Of(await files.CompareAsync(await RequestAsync(body, applies, cancellationToken), cancellationToken));

    private static async Task<IReadOnlyList<HostAnswer>> AddHostsAsync(
        FileHostsBody body,
        ClusterFileService files,
        Core.Hosts.HostService hosts,
        CancellationToken cancellationToken
    )
    {
        var unready = await files.AddHostsAsync(body.File ?? "", body.CredentialId, cancellationToken);
        return [.. (await Task.WhenAll(unready.Select(h => hosts.ReadKeyAsync(h.Id, cancellationToken)))).Select(HostAnswer.Of)];
    }

    private static async Task<Results<Ok<ApplyPreviewAnswer>, Accepted<ApplyAnswer>>> ApplyAsync(
        ApplyBody body,
        bool? dryRun,
        ApplyService applies,
        CancellationToken cancellationToken
    )
    {
        var request = await RequestAsync(body, applies, cancellationToken);
        if (dryRun == true)
        {
            return TypedResults.Ok(ApplyPreviewAnswer.Of(await applies.PreviewAsync(request, cancellationToken)));
        }

        var hash = ClustersApi.PlanHash(body.PlanHash);
        var apply = body.ClusterId is null
            ? throw new InvalidInputException("clusterId", ApiMessages.ClusterIdMissing)
            : await applies.StartAsync(request, hash, cancellationToken);
        return TypedResults.Accepted($"{ApiRoutes.Root}/applies/{apply.Id}", await GetAsync(apply.Id, applies, cancellationToken));
    }

    private static async Task<Page<ApplyAnswer>> ListAsync(
        Guid? clusterId,
        int? skip,
        int? take,
        ApplyService applies,
        CancellationToken cancellationToken
    ) =>
        Page<ApplyAnswer>.Of(
            await Task.WhenAll(
                (await applies.ListOpenAsync(clusterId, cancellationToken)).Select(a => GetAsync(a.Id, applies, cancellationToken))
            ),
            skip,
            take,
            a => a
        );

    private static async Task<ApplyAnswer> GetAsync(Guid id, ApplyService applies, CancellationToken cancellationToken)
    {
        var (apply, deployments) = await applies.GetAsync(id, cancellationToken);
        return ApplyAnswer.Of(apply, deployments);
    }

    private static async Task<ApplyAnswer> CancelAsync(Guid id, ApplyService applies, CancellationToken cancellationToken)
    {
        await applies.CancelAsync(id, cancellationToken);
        return await GetAsync(id, applies, cancellationToken);
    }

    private static async Task<ApplyRequest> RequestAsync(ApplyBody body, ApplyService applies, CancellationToken cancellationToken)
    {
        var basis = body switch
        {
            { File: { } file, Continues: null } => new ApplyRequest(file),
            { File: null, Continues: { } id } => await applies.OpenRequestAsync(id, cancellationToken),
            _ => throw new InvalidInputException("file", ApiMessages.FileOrApply),
        };
        return basis with
        {
            Secrets = body.Secrets ?? basis.Secrets,
            NewClusterId = body.ClusterId ?? basis.NewClusterId,
            Prune = body.Prune ?? basis.Prune,
            PoweredOff = SettingsBody.WithoutNull("poweredOff", body.PoweredOff) ?? basis.PoweredOff,
            Accepted = [.. basis.Accepted.Union(SettingsBody.WithoutNull("accept", body.Accept) ?? [])],
            AcceptedWarnings = SettingsBody.WithoutNull("acceptedWarnings", body.AcceptedWarnings) ?? [],
            DrainMinutes = body.DrainMinutes ?? basis.DrainMinutes,
            WorkersAtOnce = body.WorkersAtOnce ?? basis.WorkersAtOnce,
            UpdateParts = body.UpdateParts ?? basis.UpdateParts,
            AllowDowngrade = body.AllowDowngrade ?? basis.AllowDowngrade,
        };
    }
}

using ClusterPanel.Core;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Packages;
using ClusterPanel.Web.Api.Contracts;
using Role = ClusterPanel.Core.Access.Role;

namespace ClusterPanel.Web.Api.Changes;

internal sealed class PartsApi : ChangeApi
{
    /// <summary>An update of containerd, runc, the CNI plugins and the add-ons.</summary>
    /// <param name="PlanHash">hash from the dry run. Required unless dryRun=true.</param>
    /// <param name="PackageId">A package of the cluster's version of Kubernetes. Default: the cluster's.</param>
    /// <param name="WorkersAtOnce">Workers to update at the same time. Default: 1.</param>
    /// <param name="MaxUnavailable">Maximum number of unavailable nodes, as in an upgrade.</param>
    /// <param name="DrainMinutes">Drain timeout in minutes. Until then, PodDisruptionBudgets are respected.</param>
    /// <param name="AllowDowngrade">True if the package's parts also replace newer ones.</param>
    /// <param name="Window">When the deployment works on hosts. Default: always.</param>
    /// <param name="Approval">True if another user must approve the deployment before it starts.</param>
    /// <param name="Accept">Names of the risks that you accept, also in the dry run.</param>
    internal sealed record PartsUpdateBody(
        string? PlanHash,
        Guid? PackageId,
        int? WorkersAtOnce,
        int? MaxUnavailable,
        int? DrainMinutes,
        bool? AllowDowngrade,
        WindowBody? Window,
        bool Approval,
        IReadOnlyList<string>? Accept
    );

    public override void Map(RouteGroupBuilder group)
    {
        group
            .MapGet("/parts", ListAsync)
            .WithSummary("List the running version of each part, beside that of a package")
            .WithMetadata(new NeedsRole(Role.Operator));
        group.MapPost("/parts", UpdateAsync).WithSummary("Update containerd, runc, the CNI plugins and the add-ons, but not Kubernetes");
    }

    private static async Task<IReadOnlyList<ClusterPartAnswer>> ListAsync(
        Guid id,
        Guid? packageId,
        ClusterService clusters,
        PackageService packages,
        UpgradeService upgrades,
        CancellationToken cancellationToken
    )
    {
        await ClustersApi.RequireAsync(id, clusters, cancellationToken);
        if (packageId is { } chosen && await packages.FindAsync(chosen, cancellationToken) is null)
        {
            throw new NotFoundException(ApiMessages.PackageNotFound);
        }

        return [.. (await upgrades.PartsAsync(id, packageId, cancellationToken)).Select(ClusterPartAnswer.Of)];
    }

    private static async Task<PlanOrDeployment> UpdateAsync(
        Guid id,
        PartsUpdateBody body,
        bool? dryRun,
        ClusterService clusters,
        ClusterChangeService changes,
        CancellationToken cancellationToken
    )
    {
        await ClustersApi.RequireAsync(id, clusters, cancellationToken);
        var change = new UpdateParts(
            id,
            body.PackageId,
            body.WorkersAtOnce ?? 1,
            body.DrainMinutes,
            body.MaxUnavailable,
            body.AllowDowngrade == true
        )
        {
            Start = WindowBody.StartOf(body.Window, body.Approval),
            Accepted = body.Accept ?? [],
        };
        return await DoAsync(change, body.PlanHash, dryRun, changes, cancellationToken);
    }
}

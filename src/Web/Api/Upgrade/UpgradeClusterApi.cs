using ClusterPanel.Core;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Packages;
using ClusterPanel.Web.Api.Contracts;
using Role = ClusterPanel.Core.Access.Role;

namespace ClusterPanel.Web.Api.Changes;

internal sealed class UpgradeClusterApi : ChangeApi
{
    /// <summary>An upgrade.</summary>
    /// <param name="PlanHash">hash from the dry run. Required unless dryRun=true.</param>
    /// <param name="Packages">
    /// IDs, file names or versions of the packages, one for each minor version on the way, in order. The list of possible upgrades contains
    /// them.
    /// </param>
    /// <param name="WorkersAtOnce">Workers to upgrade at the same time. Default: 1.</param>
    /// <param name="MaxUnavailable">
    /// Maximum number of unavailable nodes, including those that have failed, are not ready or are cordoned. While there are more, no other
    /// worker starts. Default: workersAtOnce, plus the nodes that were cordoned before.
    /// </param>
    /// <param name="DrainMinutes">Drain timeout in minutes. Until then, PodDisruptionBudgets are respected.</param>
    /// <param name="AllowCgroupV1">
    /// True to accept hosts with cgroup v1 from Kubernetes 1.35 on, which does not start there by default. The cluster keeps this
    /// setting.
    /// </param>
    /// <param name="Window">When the deployment works on hosts. Default: always.</param>
    /// <param name="Approval">True if another user must approve the deployment before it starts.</param>
    /// <param name="Accept">Names of the risks of the upgrade checks that you accept, also in the dry run.</param>
    /// <param name="UpdateParts">True if an upgrade also updates containerd, runc, the CNI plugins and the add-ons.</param>
    /// <param name="AllowDowngrade">True if the package's parts then also replace newer ones.</param>
    internal sealed record Upgrade(
        string? PlanHash,
        IReadOnlyList<string>? Packages,
        int? WorkersAtOnce,
        int? MaxUnavailable,
        int? DrainMinutes,
        bool? AllowCgroupV1,
        WindowBody? Window,
        bool Approval,
        IReadOnlyList<string>? Accept,
        bool? UpdateParts,
        bool? AllowDowngrade
    );

    public override void Map(RouteGroupBuilder group)
    {
        group
            .MapGet("/upgrades", TargetsAsync)
            .WithSummary("List the versions to which the cluster can be upgraded")
            .WithMetadata(new NeedsRole(Role.Operator));
        group
            .MapGet("/upgrades/{packageId:guid}/gates", CheckAsync)
            .WithSummary("Check what an upgrade to a package requires; changes nothing")
            .WithMetadata(new NeedsRole(Role.Operator));
        group
            .MapGet("/upgrades/missing", MissingAsync)
            .WithSummary("List the builds that an upgrade to each minor version needs")
            .WithMetadata(new NeedsRole(Role.Operator));
        group.MapPost("/upgrade", UpgradeAsync).WithSummary("Upgrade Kubernetes: the masters one at a time, then the workers");
    }

    private static async Task<IReadOnlyList<UpgradeTargetAnswer>> TargetsAsync(
        Guid id,
        ClusterService clusters,
        UpgradeService upgrades,
        CancellationToken cancellationToken
    )
    {
        await ClustersApi.RequireAsync(id, clusters, cancellationToken);
        return [.. (await upgrades.TargetsAsync(id, cancellationToken)).Select(ContractMapping.ToContract)];
    }

    private static async Task<IReadOnlyList<MissingPackagesAnswer>> MissingAsync(
        Guid id,
        ClusterService clusters,
        UpgradeService upgrades,
        CancellationToken cancellationToken
    )
    {
        await ClustersApi.RequireAsync(id, clusters, cancellationToken);
        return [.. (await upgrades.MissingAsync(id, cancellationToken)).Select(MissingPackagesAnswer.Of)];
    }

    private static async Task<IReadOnlyList<UpgradeGateAnswer>> CheckAsync(
        Guid id,
        Guid packageId,
        bool? allowCgroupV1,
        ClusterService clusters,
        PackageService packages,
        UpgradeService upgrades,
        CancellationToken cancellationToken
    )
    {
        await ClustersApi.RequireAsync(id, clusters, cancellationToken);
        var package = await packages.FindAsync(packageId, cancellationToken) ?? throw new NotFoundException(ApiMessages.PackageNotFound);
        return [.. (await upgrades.CheckAsync(id, package.Id, allowCgroupV1 == true, cancellationToken)).Select(UpgradeGateAnswer.Of)];
    }

    private static async Task<PlanOrDeployment> UpgradeAsync(
        Guid id,
        Upgrade body,
        bool? dryRun,
        ClusterService clusters,
        PackageService packages,
        UpgradeService upgrades,
        ClusterChangeService changes,
        CancellationToken cancellationToken
    )
    {
        await ClustersApi.RequireAsync(id, clusters, cancellationToken);
        var change = new UpgradeCluster(
            id,
            Find(body.Packages ?? [], await packages.ListAsync(cancellationToken), await upgrades.TargetsAsync(id, cancellationToken)),
            body.WorkersAtOnce ?? 1,
            body.DrainMinutes,
            body.MaxUnavailable,
            body.AllowCgroupV1 == true
        )
        {
            Start = WindowBody.StartOf(body.Window, body.Approval),
            Accepted = body.Accept ?? [],
            UpdatesParts = body.UpdateParts == true,
            AllowDowngrade = body.AllowDowngrade == true,
        };
        return await DoAsync(change, body.PlanHash, dryRun, changes, cancellationToken);
    }

    // Several packages can have the same version. The one that is for this cluster takes precedence.
    private static List<Guid> Find(
        IReadOnlyList<string> names,
        IReadOnlyList<OfflinePackage> packages,
        IReadOnlyList<UpgradeTarget> targets
    )
    {
        List<OfflinePackage> ordered = [.. packages.OrderBy(p => targets.All(t => t.PackageId != p.Id))];
        return
        [
            .. names.Select(name =>
                ClusterResolver.FindPackage(name, ordered)?.Id
                ?? throw new InvalidInputException("packages", ApiMessages.PackageUnknown(InputText.Shown(name)))
            ),
        ];
    }
}

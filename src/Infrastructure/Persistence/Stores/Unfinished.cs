using ClusterPanel.Core;
using ClusterPanel.Core.Access;
using ClusterPanel.Core.Engine;
using Microsoft.EntityFrameworkCore;

namespace ClusterPanel.Infrastructure.Persistence;

/// <summary><see cref="Deployment.IsFinished"/> and similar conditions for databases.</summary>
internal static class Unfinished
{
    public static IQueryable<Deployment> WhereUnfinished(this IQueryable<Deployment> deployments) =>
        deployments.Where(d => d.Status == DeploymentStatus.Queued || d.Status == DeploymentStatus.Running);

    public static IQueryable<Deployment> WhereInTheWay(this IQueryable<Deployment> deployments) =>
        deployments
            .WhereUnfinished()
            .Where(d => (d.Kind != DeploymentKind.BackUp && d.Kind != DeploymentKind.TestCluster) || d.CreatedBy != Actor.Panel.Name);

    public static IQueryable<Deployment> WhereFinished(this IQueryable<Deployment> deployments) =>
        deployments.Where(d => d.Status != DeploymentStatus.Queued && d.Status != DeploymentStatus.Running);

    /// <summary>The deployments that continue by themselves, as <see cref="Deployment.HasEnded"/> says.</summary>
    public static IQueryable<Deployment> WhereContinuing(this IQueryable<Deployment> deployments) =>
        deployments.Where(d =>
            d.Status == DeploymentStatus.Queued || d.Status == DeploymentStatus.Running || d.Status == DeploymentStatus.Waiting
        );

    /// <summary>
    /// The deployments after which a plan that was computed before is outdated, because it contains the cluster's previous spec. They have
    /// begun: one that waits can have paused between two versions, and one that was stopped can have changed nothing.
    /// </summary>
    public static IQueryable<Deployment> WhereSpecChanges(this IQueryable<Deployment> deployments, AppDbContext db)
    {
        var changing = Enum.GetValues<DeploymentKind>().Where(k => k.ChangesSpec()).ToList();
        return deployments.Where(d => db.Attempts.Any(a => a.DeploymentId == d.Id) && changing.Contains(d.Kind));
    }

    public static IQueryable<Deployment> WhereSuperseding(this IQueryable<Deployment> deployments)
    {
        var superseding = Enum.GetValues<DeploymentKind>().Where(k => k.SupersedesStopped()).ToList();
        return deployments.Where(d => superseding.Contains(d.Kind));
    }

    /// <summary>
    /// Throws if a deployment of the cluster is not finished. Under the cluster's lock, none can start until the transaction ends.
    /// </summary>
    /// <exception cref="ConflictException">The message names the deployment.</exception>
    public static async Task ThrowIfUnfinishedAsync(this AppDbContext db, Guid clusterId, CancellationToken cancellationToken)
    {
        if (
            await db.Deployments.AsNoTracking().WhereUnfinished().FirstOrDefaultAsync(d => d.ClusterId == clusterId, cancellationToken) is
            { } unfinished
        )
        {
            throw new ConflictException(unfinished.InTheWay);
        }
    }

    /// <summary>Throws if a deployment of the cluster waits. Its plan contains the cluster's current spec.</summary>
    /// <exception cref="ConflictException">The message names the deployment.</exception>
    public static async Task ThrowIfWaitingAsync(this AppDbContext db, Guid clusterId, CancellationToken cancellationToken)
    {
        if (
            await db
                .Deployments.AsNoTracking()
                .FirstOrDefaultAsync(d => d.ClusterId == clusterId && d.Status == DeploymentStatus.Waiting, cancellationToken) is
            { } waiting
        )
        {
            throw new ConflictException(waiting.InTheWay);
        }
    }
}

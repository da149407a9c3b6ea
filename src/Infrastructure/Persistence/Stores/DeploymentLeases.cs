using ClusterPanel.Core;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Notifications;
using Microsoft.EntityFrameworkCore;

namespace ClusterPanel.Infrastructure.Persistence;

/// <summary>Claims with one conditional update. All other methods first check that the lease is still the cluster's newest.</summary>
internal sealed class DeploymentLeases(IDbContextFactory<AppDbContext> factory, SharedWrites writes, TimeProvider time) : IDeploymentLeases
{
    private static readonly long Duration = UtcMicroseconds.Of(Lease.Duration);

    public Task<Lease?> ClaimAsync(string owner, CancellationToken cancellationToken) => ClaimAsync(owner, null, cancellationToken);

    public Task<Lease?> ClaimOfClusterAsync(string owner, Guid clusterId, CancellationToken cancellationToken) =>
        ClaimAsync(owner, clusterId, cancellationToken);

    public async Task<bool> RenewAsync(Lease lease, CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        return await db.Database.ExecuteSqlRawAsync(
                db.Dialect.Renew,
                [Duration, lease.ClusterId, lease.DeploymentId, lease.Owner, lease.Token],
                cancellationToken
            ) == 1;
    }

    public async Task ReleaseAsync(Lease lease, CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        await FreeAsync(db, lease, cancellationToken);
    }

    public Task AddAttemptAsync(Lease lease, Attempt attempt, CancellationToken cancellationToken) =>
        writes.WriteAsync(
            lease,
            async db =>
            {
                if (!await db.Attempts.AnyAsync(a => a.Id == attempt.Id, cancellationToken))
                {
                    db.Attempts.Add(attempt);
                    await db.SaveChangesAsync(cancellationToken);
                }
            },
            cancellationToken
        );

    public Task UpdateAttemptAsync(Lease lease, Attempt attempt, CancellationToken cancellationToken) =>
        writes.WriteAsync(
            lease,
            db =>
            {
                db.Attempts.Update(attempt);
                return db.SaveChangesAsync(cancellationToken);
            },
            cancellationToken
        );

    public Task BeginAsync(Lease lease, ClusterSpec spec, Guid? neededPackageId, CancellationToken cancellationToken) =>
        factory.WriteAsync(
            lease,
            async db =>
            {
                // Other kinds leave the record to a stopped deployment, which still needs its package.
                if (await db.Deployments.WhereSuperseding().AnyAsync(d => d.Id == lease.DeploymentId, cancellationToken))
                {
                    (await db.Clusters.SingleAsync(c => c.Id == lease.ClusterId, cancellationToken)).Begin(spec, neededPackageId);
                    await db.SaveReservingAsync(lease.ClusterId, spec, cancellationToken);
                }
            },
            cancellationToken
        );

    public Task ReachAsync(Lease lease, ClusterSpec spec, Guid? neededPackageId, CancellationToken cancellationToken) =>
        factory.WriteAsync(
            lease,
            async db =>
            {
                var cluster = await db.Clusters.SingleAsync(c => c.Id == lease.ClusterId, cancellationToken);
                cluster.Reach(spec, neededPackageId);
                await db.SaveChangesAsync(cancellationToken);
            },
            cancellationToken
        );

    public Task CompleteAsync(Lease lease, ClusterSpec spec, CancellationToken cancellationToken) =>
        factory.WriteAsync(
            lease,
            async db =>
            {
                var cluster = await db.Clusters.SingleAsync(c => c.Id == lease.ClusterId, cancellationToken);
                var isNew = cluster.Status == ClusterStatus.Creating;
                cluster.Succeed(spec, time.GetUtcNow());
                await db.SaveChangesAsync(cancellationToken);
                await (isNew ? db.ScheduleFirstBackupAsync(cluster.Id, time, cancellationToken) : Task.CompletedTask);
            },
            cancellationToken
        );

    public Task FinishAsync(Lease lease, DeploymentStatus status, Message? reason, CancellationToken cancellationToken)
    {
        if (
            status is not (DeploymentStatus.Failed or DeploymentStatus.Canceled or DeploymentStatus.Interrupted or DeploymentStatus.Waiting)
        )
        {
            throw new ArgumentOutOfRangeException(nameof(status), status, "Not an outcome other than success.");
        }

        return factory.WriteAsync(lease, db => EndAsync(db, lease, status, reason, cancellationToken), cancellationToken);
    }

    public Task SucceedAsync(Lease lease, ClusterSpec spec, Message? reason, CancellationToken cancellationToken) =>
        factory.WriteAsync(
            lease,
            async db =>
            {
                if (await db.Deployments.WhereSuperseding().AnyAsync(d => d.Id == lease.DeploymentId, cancellationToken))
                {
                    var cluster = await db.Clusters.SingleAsync(c => c.Id == lease.ClusterId, cancellationToken);
                    cluster.Succeed(spec, time.GetUtcNow());
                    await db.SaveChangesAsync(cancellationToken);
                    if (cluster.Status == ClusterStatus.Removed)
                    {
                        await db.ClusterSecrets.Where(r => r.ClusterId == lease.ClusterId).ExecuteDeleteAsync(cancellationToken);
                        await db.SettingSecrets.Where(r => r.ClusterId == lease.ClusterId).ExecuteDeleteAsync(cancellationToken);
                    }
                }

                await EndAsync(db, lease, DeploymentStatus.Succeeded, reason, cancellationToken);
            },
            cancellationToken
        );

    // Every idle process checks once a second. This query spares SQLite's only write lock. The claim does not rely on it.
    private static Task<bool> AnyToClaimAsync(AppDbContext db, CancellationToken cancellationToken) =>
        db.Deployments.WhereUnfinished().AnyAsync(cancellationToken);

    private async Task<Lease?> ClaimAsync(string owner, Guid? clusterId, CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        if (!await AnyToClaimAsync(db, cancellationToken))
        {
            return null;
        }

        // If the response to the commit is lost, no process uses the lease. It expires, and the deployment is claimed again.
        return await factory.InTransactionAsync(
            transaction => TakeAsync(transaction, owner, clusterId, cancellationToken),
            cancellationToken
        );
    }

    private async Task<Lease?> TakeAsync(AppDbContext db, string owner, Guid? clusterId, CancellationToken cancellationToken)
    {
        object[] values = clusterId is { } id ? [owner, Duration, id] : [owner, Duration];
        var rows = await db
            .ClusterLeases.FromSqlRaw(db.Dialect.Claim(clusterId is not null), values)
            .AsNoTracking()
            .ToListAsync(cancellationToken);
        if (rows is not [{ DeploymentId: { } deploymentId } row])
        {
            return null;
        }

        // The deployment may have finished after the statement read it and before it got the lock. Then nothing is updated.
        DateTimeOffset? now = time.GetUtcNow();
        var running = await db
            .Deployments.WhereUnfinished()
            .Where(d => d.Id == deploymentId)
            .ExecuteUpdateAsync(
                d => d.SetProperty(x => x.Status, DeploymentStatus.Running).SetProperty(x => x.StartedAt, x => x.StartedAt ?? now),
                cancellationToken
            );
        var lease = new Lease(row.ClusterId, deploymentId, owner, row.Token);
        if (running == 0)
        {
            await FreeAsync(db, lease, cancellationToken);
            return null;
        }

        return lease;
    }

    private async Task EndAsync(AppDbContext db, Lease lease, DeploymentStatus status, Message? reason, CancellationToken cancellationToken)
    {
        DateTimeOffset? ended = status == DeploymentStatus.Waiting ? null : time.GetUtcNow();
        await db
            .Deployments.Where(d => d.Id == lease.DeploymentId)
            .ExecuteUpdateAsync(
                d => d.SetProperty(x => x.Status, status).SetProperty(x => x.Reason, reason).SetProperty(x => x.EndedAt, ended),
                cancellationToken
            );
        if (ended is not null)
        {
            await db.ReleaseHostsAsync(lease.ClusterId, cancellationToken);
        }

        var deployment = await db.Deployments.AsNoTracking().SingleAsync(d => d.Id == lease.DeploymentId, cancellationToken);
        await db.ScheduleBackupAfterAsync(deployment, time, cancellationToken);
        if (deployment is { IsDailyTest: true, Status: DeploymentStatus.Succeeded })
        {
            // No list shows the earlier ones.
            await db
                .Deployments.Where(d =>
                    d.ClusterId == lease.ClusterId && d.Kind == DeploymentKind.TestCluster && d.CreatedBy == deployment.CreatedBy
                )
                .Where(d => d.CreatedAt < deployment.CreatedAt && d.Status != DeploymentStatus.Failed)
                .ExecuteDeleteAsync(cancellationToken);
        }

        if (await db.Channels.AnyAsync(cancellationToken))
        {
            await db.NotifyAsync(Notification.AboutEnd(deployment), time, cancellationToken);
            await db.SaveChangesAsync(cancellationToken);
        }

        await FreeAsync(db, lease, cancellationToken);
    }

    // Only if the cluster still has this lease. The row stays, because the next token must be higher than this one.
    private static Task<int> FreeAsync(AppDbContext db, Lease lease, CancellationToken cancellationToken) =>
        db
            .ClusterLeases.Where(r =>
                r.ClusterId == lease.ClusterId && r.DeploymentId == lease.DeploymentId && r.Owner == lease.Owner && r.Token == lease.Token
            )
            .ExecuteUpdateAsync(
                r => r.SetProperty(x => x.Owner, (string?)null).SetProperty(x => x.DeploymentId, (Guid?)null),
                cancellationToken
            );
}

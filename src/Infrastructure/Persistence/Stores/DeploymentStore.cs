using ClusterPanel.Core;
using ClusterPanel.Core.Access;
using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Compatibility;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Notifications;
using ClusterPanel.Infrastructure.Persistence.Rows;
using ClusterPanel.Infrastructure.Secrets;
using Microsoft.EntityFrameworkCore;

namespace ClusterPanel.Infrastructure.Persistence;

internal sealed class DeploymentStore(
    IDbContextFactory<AppDbContext> factory,
    SecretProtector protector,
    RoutineDeployments routine,
    TimeProvider time
) : IDeploymentStore
{
    public async Task CreateClusterAsync(
        Cluster cluster,
        Deployment deployment,
        Plan plan,
        FirstSchedule? backups,
        AuditEntry entry,
        CancellationToken cancellationToken
    )
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        db.Deployments.Add(deployment);
        await AddPlanAsync(db, deployment, plan, cancellationToken);
        db.Note(entry, time);
        if (backups is not null)
        {
            db.Add(backups.Schedule);
            db.Note(backups.Entry, time);
        }

        await db.SaveWithClusterAsync(cluster, cancellationToken);
    }

    public Task ChangeClusterAsync(Deployment deployment, Plan plan, Cluster seen, AuditEntry entry, CancellationToken cancellationToken)
    {
        return deployment.IsRoutine
            ? AddAsync()
            : routine.WriteAfterAsync(seen.Id, deployment.Kind.WaitsForRoutine(), AddAsync, cancellationToken);

        Task AddAsync() => AddChangeAsync(deployment, plan, seen, entry, cancellationToken);
    }

    public async Task<IReadOnlyList<Deployment>> ListAsync(Guid? clusterId, int take, CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        return await db
            .Deployments.AsNoTracking()
            .Where(d => clusterId == null || d.ClusterId == clusterId)
            .Where(d => d.Kind != DeploymentKind.TestCluster || d.CreatedBy != Actor.Panel.Name || d.Status == DeploymentStatus.Failed)
            .OrderByDescending(d => d.CreatedAt)
            .ThenBy(d => d.Id)
            .Take(take)
            .ToListAsync(cancellationToken);
    }

    public async Task<IReadOnlyDictionary<(Guid ClusterId, DeploymentStatus Status), int>> CountAsync(CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        return await db
            .Deployments.GroupBy(d => new { d.ClusterId, d.Status })
            .Select(g => new { g.Key, Count = g.Count() })
            .ToDictionaryAsync(g => (g.Key.ClusterId, g.Key.Status), g => g.Count, cancellationToken);
    }

    public async Task<Deployment?> FindCurrentAsync(Guid clusterId, CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        var own = db.Deployments.AsNoTracking().Where(d => d.ClusterId == clusterId).OrderByDescending(d => d.CreatedAt).ThenBy(d => d.Id);
        return await own.WhereInTheWay().FirstOrDefaultAsync(cancellationToken)
            ?? await own.WhereSuperseding().FirstOrDefaultAsync(cancellationToken);
    }

    public async Task<Deployment?> FindLastTestAsync(Guid clusterId, CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        return await db
            .Deployments.AsNoTracking()
            .Where(d => d.ClusterId == clusterId && (d.Status == DeploymentStatus.Succeeded || d.Status == DeploymentStatus.Failed))
            .Where(d =>
                d.Kind == DeploymentKind.TestCluster
                || (
                    d.Kind != DeploymentKind.BackUp
                    && db.Attempts.Any(a => a.DeploymentId == d.Id && a.Stage == IDeploymentStore.VerdictOfTest)
                )
            )
            .OrderByDescending(d => d.CreatedAt)
            .FirstOrDefaultAsync(cancellationToken);
    }

    public async Task<Deployment?> FindAsync(Guid id, CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        return await db.Deployments.AsNoTracking().SingleOrDefaultAsync(d => d.Id == id, cancellationToken);
    }

    public async Task<Plan> ReadPlanAsync(Guid id, CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        var json = await db.Plans.Where(p => p.DeploymentId == id).Select(p => p.Json).SingleOrDefaultAsync(cancellationToken);
        return json is null ? throw new NotFoundException(StoreMessages.DeploymentUnknown(id)) : EarlierPlans.Read(json);
    }

    public async Task<IReadOnlyList<Attempt>> ListAttemptsAsync(Guid id, CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        return await db
            .Attempts.AsNoTracking()
            .Where(a => a.DeploymentId == id)
            .OrderBy(a => a.StartedAt)
            .ThenBy(a => a.Number)
            .ThenBy(a => a.Id)
            .ToListAsync(cancellationToken);
    }

    public async Task RequeueAsync(
        Guid id,
        IReadOnlyList<DeploymentRequest> requests,
        AuditEntry entry,
        CancellationToken cancellationToken
    )
    {
        var stopped = await FindAsync(id, cancellationToken) ?? throw new ConflictException(StoreMessages.DeploymentRemoved);
        await routine.WriteAfterAsync(stopped.ClusterId, stopped.Kind.WaitsForRoutine(), QueueAsync, cancellationToken);

        Task QueueAsync() =>
            factory.InTransactionAsync(
                async db =>
                {
                    await db.LockClusterAsync(stopped.ClusterId, cancellationToken);
                    await RequeueAsync(db, id, cancellationToken);
                    await db
                        .DeploymentRequests.Where(r => r.DeploymentId == id && (r.Kind == RequestKind.Cancel || r.Kind == RequestKind.Stop))
                        .ExecuteDeleteAsync(cancellationToken);
                    db.Note(entry, time);
                    await AddAsync(db, requests, cancellationToken);
                },
                cancellationToken
            );
    }

    public async Task<IReadOnlyList<Deployment>> ListContinuingAsync(CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        return await db.Deployments.AsNoTracking().WhereContinuing().OrderBy(d => d.CreatedAt).ToListAsync(cancellationToken);
    }

    public async Task<IReadOnlyList<Deployment>> ListWaitingAsync(CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        return await db
            .Deployments.AsNoTracking()
            .Where(d => d.Status == DeploymentStatus.Waiting)
            .OrderBy(d => d.CreatedAt)
            .ToListAsync(cancellationToken);
    }

    public async Task StopOutdatedAsync(CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        var changes = db.Deployments.WhereSpecChanges(db);
        var outdated = await db
            .Deployments.AsNoTracking()
            .Where(d => d.Status == DeploymentStatus.Waiting && changes.Any(c => c.ClusterId == d.ClusterId && c.CreatedAt > d.CreatedAt))
            .ToListAsync(cancellationToken);
        foreach (var deployment in outdated)
        {
            await EndWaitAsync(deployment.Id, Outdated(deployment), cancellationToken);
        }
    }

    public async Task EndWaitAsync(Guid id, Message? stopped, CancellationToken cancellationToken)
    {
        if (await FindAsync(id, cancellationToken) is { Status: DeploymentStatus.Waiting } waiting)
        {
            await factory.InTransactionAsync(db => EndWaitAsync(db, waiting, stopped, cancellationToken), cancellationToken);
        }
    }

    public async Task ExplainWaitAsync(Guid id, Message reason, CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        await db
            .Deployments.Where(d => d.Id == id && d.Status == DeploymentStatus.Waiting)
            .ExecuteUpdateAsync(d => d.SetProperty(x => x.Reason, reason), cancellationToken);
    }

    // With the lock, the deployment cannot finish between the check and the insert. A late click must not affect the next resume.
    public async Task<bool> TryRequestAsync(
        Guid id,
        IReadOnlyList<DeploymentRequest> requests,
        AuditEntry entry,
        CancellationToken cancellationToken
    )
    {
        if (await FindAsync(id, cancellationToken) is not { HasEnded: false } deployment)
        {
            return false;
        }

        return await factory.InTransactionAsync(
            async db =>
            {
                await db.LockClusterAsync(deployment.ClusterId, cancellationToken);
                var continues = await db.Deployments.WhereContinuing().AnyAsync(d => d.Id == deployment.Id, cancellationToken);
                if (continues)
                {
                    db.Note(entry, time);
                    await AddAsync(db, requests, cancellationToken);
                }

                return continues;
            },
            cancellationToken
        );
    }

    public async Task<IReadOnlyList<DeploymentRequest>> ListRequestsAsync(Guid id, CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        return await db
            .DeploymentRequests.AsNoTracking()
            .Where(r => r.DeploymentId == id)
            .OrderBy(r => r.Id)
            .ToListAsync(cancellationToken);
    }

    private Task AddChangeAsync(Deployment deployment, Plan plan, Cluster seen, AuditEntry entry, CancellationToken cancellationToken) =>
        factory.InTransactionAsync(
            async db =>
            {
                await db.LockClusterAsync(seen.Id, cancellationToken);
                await db.ThrowIfUnfinishedAsync(seen.Id, cancellationToken);
                var cluster = await db.Clusters.SingleOrDefaultAsync(c => c.Id == seen.Id, cancellationToken);
                if (cluster is null || cluster.Version != seen.Version)
                {
                    throw new ConflictException(StoreMessages.ClusterChanged(seen.Name));
                }

                if (plan.NeededPackageId() is { } package && !await db.Packages.AnyAsync(p => p.Id == package, cancellationToken))
                {
                    throw new ConflictException(StoreMessages.PlanInputRemoved);
                }

                // The record itself changes only when the cluster does, but other plans must not count on it any longer.
                cluster.Version += deployment.Kind.SupersedesStopped() ? 1 : 0;
                db.Deployments.Add(deployment);
                await AddPlanAsync(db, deployment, plan, cancellationToken);
                if (plan.Start is { NeedsApproval: true })
                {
                    await db.NotifyAsync(Notification.Of(deployment, EventTypes.AwaitingApproval), time, cancellationToken);
                }

                db.Note(entry, time);
                await db.SaveReservingAsync(cluster.Id, plan.Spec, cancellationToken);
            },
            cancellationToken
        );

    private async Task AddPlanAsync(AppDbContext db, Deployment deployment, Plan plan, CancellationToken cancellationToken)
    {
        db.Plans.Add(new PlanRow { DeploymentId = deployment.Id, Json = plan.ToJson() });
        await db.AddSecretsAsync(deployment.ClusterId, plan.NewSecrets(), protector, cancellationToken);
    }

    private static Message Outdated(Deployment waiting) => StoreMessages.WaitingPlanOutdated(waiting.ClusterName);

    private async Task EndWaitAsync(AppDbContext db, Deployment waiting, Message? stopped, CancellationToken cancellationToken)
    {
        await db.LockClusterAsync(waiting.ClusterId, cancellationToken);
        var others = db.Deployments.Where(d => d.ClusterId == waiting.ClusterId);
        if (stopped is null && await others.WhereUnfinished().AnyAsync(cancellationToken))
        {
            return;
        }

        if (stopped is null && await others.WhereSpecChanges(db).AnyAsync(d => d.CreatedAt > waiting.CreatedAt, cancellationToken))
        {
            stopped = Outdated(waiting);
        }

        var stillWaiting = others.Where(d => d.Id == waiting.Id && d.Status == DeploymentStatus.Waiting);
        if (stopped is not null)
        {
            DateTimeOffset? ended = time.GetUtcNow();
            var count = await stillWaiting.ExecuteUpdateAsync(
                d =>
                    d.SetProperty(x => x.Status, DeploymentStatus.Canceled)
                        .SetProperty(x => x.Reason, stopped)
                        .SetProperty(x => x.EndedAt, ended),
                cancellationToken
            );
            if (!await others.WhereUnfinished().AnyAsync(cancellationToken))
            {
                await db.ReleaseHostsAsync(waiting.ClusterId, cancellationToken);
            }

            if (count > 0 && stopped == Outdated(waiting))
            {
                (waiting.Reason, waiting.EndedAt) = (stopped, ended);
                await db.NotifyAsync(Notification.Of(waiting, EventTypes.DeploymentFailed), time, cancellationToken);
                await db.SaveChangesAsync(cancellationToken);
            }

            return;
        }

        // As a new deployment, because what has happened in the meantime did not change the cluster.
        var now = time.GetUtcNow();
        await stillWaiting.ExecuteUpdateAsync(
            d =>
                d.SetProperty(x => x.Status, DeploymentStatus.Queued)
                    .SetProperty(x => x.Reason, (Message?)null)
                    .SetProperty(x => x.CreatedAt, now)
                    .SetProperty(x => x.StartedAt, (DateTimeOffset?)null),
            cancellationToken
        );
    }

    // Adds copies, because the context keeps what it is given, and the transaction may run twice.
    private static Task<int> AddAsync(AppDbContext db, IReadOnlyList<DeploymentRequest> requests, CancellationToken cancellationToken)
    {
        db.DeploymentRequests.AddRange(
            requests.Select(r => new DeploymentRequest
            {
                DeploymentId = r.DeploymentId,
                Kind = r.Kind,
                HostId = r.HostId,
                Stage = r.Stage,
                Attempt = r.Attempt,
                By = r.By,
                At = r.At,
            })
        );
        return db.SaveChangesAsync(cancellationToken);
    }

    private static async Task RequeueAsync(AppDbContext db, Guid id, CancellationToken cancellationToken)
    {
        var deployment = await db.Deployments.SingleOrDefaultAsync(d => d.Id == id, cancellationToken)
            ?? throw new ConflictException(StoreMessages.DeploymentRemoved);
        if (deployment.Kind == DeploymentKind.TestCluster)
        {
            throw new ConflictException(StoreMessages.TestStartsAnew(deployment.ClusterName));
        }

        if (!deployment.CanRetry)
        {
            throw new ConflictException(
                deployment.HasEnded
                    ? StoreMessages.DeploymentSucceeded(deployment.ClusterName)
                    : StoreMessages.DeploymentNotStopped(deployment.ClusterName)
            );
        }

        // The cluster is no longer in the state in which this deployment left it.
        var later = db.Deployments.Where(d => d.ClusterId == deployment.ClusterId && d.CreatedAt > deployment.CreatedAt);
        if (await later.WhereSuperseding().AnyAsync(cancellationToken))
        {
            throw new ConflictException(StoreMessages.DeploymentSuperseded(deployment.ClusterName));
        }

        deployment.Status = DeploymentStatus.Queued;
        deployment.Reason = null;
        deployment.EndedAt = null;
        try
        {
            await db.SaveChangesAsync(cancellationToken);
        }
        catch (DbUpdateException e) when (e.IsTaken())
        {
            throw new ConflictException(StoreMessages.OtherDeploymentUnfinished(deployment.ClusterName), e);
        }
    }
}

using ClusterPanel.Core;
using ClusterPanel.Core.Access;
using ClusterPanel.Core.Engine;
using Microsoft.EntityFrameworkCore;

namespace ClusterPanel.Infrastructure.Persistence;

/// <summary>Keeps a backup or a test that nobody has asked for from refusing a change. The change waits for it, or stops it.</summary>
internal sealed class RoutineDeployments(IDbContextFactory<AppDbContext> factory, WorkScope work, TimeProvider time)
{
    // The request for the change stays open meanwhile, so even a change that waits stops them in the end.
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan Stopping = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(250);

    // By then, the change has taken the place of the stopped backup.
    private static readonly TimeSpan AfterStop = TimeSpan.FromSeconds(30);

    /// <summary>Makes a write that needs a cluster without an unfinished deployment.</summary>
    /// <param name="waits">False to stop a routine deployment at once. It is repeated after the change.</param>
    /// <exception cref="ConflictException">The write is refused for another reason, or the deployment has not stopped.</exception>
    public async Task WriteAfterAsync(Guid clusterId, bool waits, Func<Task> write, CancellationToken cancellationToken)
    {
        var began = time.GetTimestamp();
        var patience = waits ? Patience : TimeSpan.Zero;
        while (true)
        {
            if (await FindAsync(clusterId, cancellationToken) is { } routine && time.GetElapsedTime(began) < patience + Stopping)
            {
                // Without a running panel, only the process of this command can bring a paused one to its end.
                work.Allow(clusterId);
                if (time.GetElapsedTime(began) >= patience)
                {
                    await StopAsync(routine, cancellationToken);
                }

                await Task.Delay(Interval, time, cancellationToken);
                continue;
            }

            try
            {
                await write();
                return;
            }
            catch (ConflictException) when (time.GetElapsedTime(began) < patience + Stopping)
            {
                // One can have been queued just before the write.
                if (await FindAsync(clusterId, cancellationToken) is null)
                {
                    throw;
                }
            }
        }
    }

    private async Task<Deployment?> FindAsync(Guid clusterId, CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        var unfinished = await db
            .Deployments.AsNoTracking()
            .WhereUnfinished()
            .FirstOrDefaultAsync(d => d.ClusterId == clusterId, cancellationToken);
        return unfinished is { IsRoutine: true } ? unfinished : null;
    }

    private Task StopAsync(Deployment routine, CancellationToken cancellationToken) =>
        factory.InTransactionAsync(
            async db =>
            {
                await db.LockClusterAsync(routine.ClusterId, cancellationToken);
                var isUnfinished = await db.Deployments.WhereUnfinished().AnyAsync(d => d.Id == routine.Id, cancellationToken);
                var stops = db.DeploymentRequests.Where(r => r.DeploymentId == routine.Id && r.Kind == RequestKind.Stop);
                if (!isUnfinished || await stops.AnyAsync(cancellationToken))
                {
                    return;
                }

                var now = time.GetUtcNow();
                db.DeploymentRequests.Add(
                    new DeploymentRequest
                    {
                        DeploymentId = routine.Id,
                        Kind = RequestKind.Stop,
                        By = Actor.Panel.Name,
                        At = now,
                    }
                );
                await db.SaveChangesAsync(cancellationToken);
                if (routine.IsAutomaticBackup)
                {
                    await db.BackUpByAsync(routine.ClusterId, now + AfterStop, cancellationToken);
                }
            },
            cancellationToken
        );
}

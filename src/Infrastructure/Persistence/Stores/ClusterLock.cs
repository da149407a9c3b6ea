using ClusterPanel.Core.Engine;
using ClusterPanel.Infrastructure.Persistence.Rows;
using Microsoft.EntityFrameworkCore;

namespace ClusterPanel.Infrastructure.Persistence;

/// <summary>Locks a cluster: until the transaction ends, no other one can claim, finish, resume or delete.</summary>
internal static class ClusterLock
{
    /// <summary>Waits for the lock. The result is null if the cluster does not exist.</summary>
    public static async Task<ClusterLeaseRow?> LockClusterAsync(this AppDbContext db, Guid clusterId, CancellationToken cancellationToken)
    {
        // ToListAsync, because any other operator would wrap the statement in a query.
        var rows = await db.ClusterLeases.FromSqlRaw(db.Dialect.LockLease, clusterId).AsNoTracking().ToListAsync(cancellationToken);
        return rows.SingleOrDefault();
    }

    /// <summary>
    /// Writes in one transaction with the check that this lease is still the cluster's newest. It may have expired, as long as no other
    /// process has claimed the cluster.
    /// </summary>
    /// <exception cref="LeaseLostException">The cluster has a newer lease. Nothing was written.</exception>
    public static Task WriteAsync(
        this IDbContextFactory<AppDbContext> factory,
        Lease lease,
        Func<AppDbContext, Task> write,
        CancellationToken cancellationToken
    ) =>
        factory.InTransactionAsync(
            async db =>
            {
                var row = await db.LockClusterAsync(lease.ClusterId, cancellationToken);
                if (row is null || row.Token != lease.Token || row.Owner != lease.Owner || row.DeploymentId != lease.DeploymentId)
                {
                    throw new LeaseLostException(lease);
                }

                await write(db);
            },
            cancellationToken
        );
}

using ClusterPanel.Core;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Infrastructure.Persistence.Rows;
using Microsoft.EntityFrameworkCore;

namespace ClusterPanel.Infrastructure.Persistence;

/// <summary>Keeps other clusters from the hosts that a deployment will add, also before they are members.</summary>
internal static class ReservedHosts
{
    /// <summary>Saves the context's changes, and reserves those members of a spec that the cluster does not hold yet.</summary>
    /// <exception cref="ConflictException">Another cluster has such a host, or a host or the package was removed.</exception>
    public static async Task SaveReservingAsync(this AppDbContext db, Guid clusterId, ClusterSpec spec, CancellationToken cancellationToken)
    {
        var held = await db.ClusterHosts.Where(r => r.ClusterId == clusterId).Select(r => r.HostId).ToListAsync(cancellationToken);
        db.ClusterHosts.AddRange(
            spec.Members.Select(m => m.HostId).Except(held).Select(id => new ClusterHostRow { HostId = id, ClusterId = clusterId })
        );
        try
        {
            await db.SaveChangesAsync(cancellationToken);
        }
        catch (DbUpdateException e) when (e.IsTaken())
        {
            throw new ConflictException(StoreMessages.HostTaken, e);
        }
        catch (DbUpdateException e) when (e.IsReferenced())
        {
            throw new ConflictException(StoreMessages.PlanInputRemoved, e);
        }
    }

    /// <summary>Frees the hosts that the cluster's stored spec does not hold.</summary>
    public static async Task ReleaseHostsAsync(this AppDbContext db, Guid clusterId, CancellationToken cancellationToken)
    {
        var spec = (await db.Clusters.AsNoTracking().SingleAsync(c => c.Id == clusterId, cancellationToken)).Spec;
        var held = spec.Members.Concat(spec.NotCleaned).Select(m => m.HostId).ToList();
        await db.ClusterHosts.Where(r => r.ClusterId == clusterId && !held.Contains(r.HostId)).ExecuteDeleteAsync(cancellationToken);
    }
}

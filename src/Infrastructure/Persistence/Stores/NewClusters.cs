using ClusterPanel.Core;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Infrastructure.Persistence.Rows;
using ClusterPanel.Infrastructure.Secrets;
using Microsoft.EntityFrameworkCore;

namespace ClusterPanel.Infrastructure.Persistence;

/// <summary>The rows of a cluster that is created, or imported from a backup.</summary>
internal static class NewClusters
{
    /// <summary>Saves a new cluster together with the context's other changes.</summary>
    /// <exception cref="ConflictException">Another cluster has its name, or one of its hosts.</exception>
    public static async Task SaveWithClusterAsync(this AppDbContext db, Cluster cluster, CancellationToken cancellationToken)
    {
        db.Clusters.Add(cluster);
        db.ClusterLeases.Add(new ClusterLeaseRow { ClusterId = cluster.Id, ExpiresAt = DateTimeOffset.UnixEpoch });
        db.ClusterHosts.AddRange(cluster.Spec.Members.Select(m => new ClusterHostRow { HostId = m.HostId, ClusterId = cluster.Id }));
        try
        {
            await db.SaveChangesAsync(cancellationToken);
        }
        catch (DbUpdateException e) when (e.IsTaken())
        {
            db.ChangeTracker.Clear();
            throw new ConflictException(await DescribeConflictAsync(db, cluster, cancellationToken), e);
        }
        catch (DbUpdateException e) when (e.IsReferenced())
        {
            throw new ConflictException(StoreMessages.PlanInputRemoved, e);
        }
    }

    /// <summary>Adds those secrets of a cluster's settings whose IDs it does not have yet.</summary>
    public static async Task AddSecretsAsync(
        this AppDbContext db,
        Guid clusterId,
        IEnumerable<ClusterSecret> secrets,
        SecretProtector protector,
        CancellationToken cancellationToken
    )
    {
        foreach (var secret in secrets)
        {
            ArgumentException.ThrowIfNullOrEmpty(secret.Id);
            if (await db.SettingSecrets.FindAsync([clusterId, secret.Id], cancellationToken) is null)
            {
                var encrypted = protector.Protect(SecretKind.Setting, clusterId, Convert.ToBase64String(secret.Content!));
                db.SettingSecrets.Add(
                    new SettingSecretRow
                    {
                        ClusterId = clusterId,
                        Id = secret.Id,
                        Content = encrypted,
                    }
                );
            }
        }
    }

    private static async Task<Message> DescribeConflictAsync(AppDbContext db, Cluster cluster, CancellationToken cancellationToken)
    {
        if (await db.Clusters.AnyAsync(c => c.Id == cluster.Id, cancellationToken))
        {
            return StoreMessages.PlanAlreadyStarted(cluster.Name);
        }

        if (await db.Clusters.AnyAsync(c => c.Name == cluster.Name && c.Status != ClusterStatus.Removed, cancellationToken))
        {
            return StoreMessages.ClusterNameTaken(cluster.Name);
        }

        var hostIds = cluster.Spec.Members.Select(m => m.HostId).ToList();
        var taken = await db
            .ClusterHosts.Where(r => hostIds.Contains(r.HostId))
            .Join(db.Clusters, r => r.ClusterId, c => c.Id, (r, c) => new { r.HostId, Cluster = c })
            .FirstOrDefaultAsync(cancellationToken);
        if (taken is null)
        {
            return StoreMessages.HostWasTaken;
        }

        // The host's cluster may have been reset and have the name of the new one.
        var host = cluster.Spec.Members.First(m => m.HostId == taken.HostId).HostName;
        return taken.Cluster.Spec.IsNotCleaned(taken.HostId)
            ? StoreMessages.HostNotCleaned(host, taken.Cluster.Name)
            : StoreMessages.HostInOtherCluster(host, taken.Cluster.Name);
    }
}

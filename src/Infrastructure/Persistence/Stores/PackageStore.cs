using ClusterPanel.Core;
using ClusterPanel.Core.Access;
using ClusterPanel.Core.Compatibility;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Packages;
using ClusterPanel.Infrastructure.Packages;
using Microsoft.EntityFrameworkCore;

namespace ClusterPanel.Infrastructure.Persistence;

internal sealed class PackageStore(IDbContextFactory<AppDbContext> factory, TimeProvider time) : IPackageStore
{
    private readonly PackageFiles _files = new();

    public async Task<IReadOnlyList<OfflinePackage>> ListAsync(CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        var packages = await db.Packages.AsNoTracking().ToListAsync(cancellationToken);
        await Task.WhenAll(packages.Select(p => CheckFileAsync(p, cancellationToken)));
        return
        [
            .. packages
                .OrderByDescending(p => p.Manifest.Version)
                .ThenBy(p => p.FileState != PackageFileState.Unchanged)
                .ThenByDescending(p => p.RegisteredAt),
        ];
    }

    public async Task<OfflinePackage?> FindAsync(Guid id, CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        return await db.Packages.AsNoTracking().SingleOrDefaultAsync(p => p.Id == id, cancellationToken) is { } package
            ? await CheckFileAsync(package, cancellationToken)
            : null;
    }

    public async Task<OfflinePackage> AddAsync(OfflinePackage package, AuditEntry entry, CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        db.Packages.Add(package);
        db.Note(entry, time);
        try
        {
            await db.SaveChangesAsync(cancellationToken);
            return package;
        }
        catch (DbUpdateException e) when (e.IsTaken())
        {
            db.ChangeTracker.Clear();
            var existing = await db.Packages.FirstOrDefaultAsync(p => p.Sha256 == package.Sha256, cancellationToken);

            // A package that an earlier version of the panel registered is completed.
            if (
                existing is null
                || (existing.Manifest.CniTexts is not null && (await CheckFileAsync(existing, cancellationToken)).Obstacle is null)
            )
            {
                throw new ConflictException(StoreMessages.PackageRegistered(existing?.Path ?? package.Path), e);
            }

            return await MoveAsync(db, existing, package, entry, cancellationToken);
        }
    }

    public async Task UpdateAsync(OfflinePackage package, AuditEntry entry, CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        db.Packages.Attach(package).Property(p => p.HostAddress).IsModified = true;
        db.Note(entry, time);
        try
        {
            await db.SaveChangesAsync(cancellationToken);
        }
        catch (DbUpdateConcurrencyException e)
        {
            throw new NotFoundException(StoreMessages.PackageRemoved, e);
        }
    }

    public async Task DeleteAsync(Guid id, AuditEntry entry, CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        await ThrowIfPlannedAsync(db, id, cancellationToken);
        try
        {
            await db.DeleteAsync(db.Packages.Where(p => p.Id == id), entry, time, cancellationToken);
        }
        catch (Exception e) when (e.IsReferenced())
        {
            var cluster = await db.Clusters.AsNoTracking().FirstOrDefaultAsync(c => c.NeededPackageId == id, cancellationToken);
            var change = cluster is { IsIncomplete: false }
                ? await db
                    .Deployments.AsNoTracking()
                    .Where(d => d.ClusterId == cluster.Id)
                    .OrderByDescending(d => d.CreatedAt)
                    .FirstAsync(cancellationToken)
                : null;
            throw new ConflictException(
                change is null
                    ? StoreMessages.PackageNeededByCreation(cluster?.Name)
                    : StoreMessages.PackageNeededByChange(change.Kind.Text(change.ClusterName)),
                e
            );
        }
    }

    // A cluster only refers to the package that it needs next. A deployment can need others later: after it has waited while another one
    // ran, or for the next versions of an upgrade.
    private static async Task ThrowIfPlannedAsync(AppDbContext db, Guid id, CancellationToken cancellationToken)
    {
        var text = id.ToString();
        var candidates = await (
            from deployment in db.Deployments.AsNoTracking().WhereContinuing()
            join plan in db.Plans on deployment.Id equals plan.DeploymentId
            join cluster in db.Clusters on deployment.ClusterId equals cluster.Id
            where cluster.NeededPackageId != id && plan.Json.Contains(text)
            select new
            {
                Deployment = deployment,
                plan.Json,
                cluster.Spec,
            }
        ).ToListAsync(cancellationToken);
        if (candidates.Find(c => EarlierPlans.Read(c.Json).Needs(id, c.Spec))?.Deployment is { } planned)
        {
            throw new ConflictException(StoreMessages.PackageNeededByPlan(planned.Kind.Text(planned.ClusterName)));
        }
    }

    /// <summary>Changes the path of a registered package. Its ID stays, because clusters refer to it.</summary>
    private async Task<OfflinePackage> MoveAsync(
        AppDbContext db,
        OfflinePackage existing,
        OfflinePackage package,
        AuditEntry entry,
        CancellationToken cancellationToken
    )
    {
        db.Entry(existing).Property(p => p.Path).CurrentValue = package.Path;
        db.Entry(existing).Property(p => p.FileName).CurrentValue = package.FileName;
        db.Entry(existing).Property(p => p.Manifest).CurrentValue = package.Manifest;
        existing.HostAddress = package.HostAddress ?? existing.HostAddress;
        db.Note(entry, time);
        await db.SaveChangesAsync(cancellationToken);
        return await CheckFileAsync(existing, cancellationToken);
    }

    private async Task<OfflinePackage> CheckFileAsync(OfflinePackage package, CancellationToken cancellationToken)
    {
        package.FileState = await _files.CheckAsync(package, cancellationToken);
        return package;
    }
}

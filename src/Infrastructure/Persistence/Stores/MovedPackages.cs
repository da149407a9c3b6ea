using Microsoft.EntityFrameworkCore;

namespace ClusterPanel.Infrastructure.Persistence;

/// <summary>Finds the packages in the data directory again after it has moved. The database has their full paths.</summary>
internal static class MovedPackages
{
    public static async Task FollowAsync(AppDbContext db, string dataDirectory, CancellationToken cancellationToken)
    {
        var packages = await db
            .Packages.Select(p => new
            {
                p.Id,
                p.Path,
                p.Size,
            })
            .ToListAsync(cancellationToken);
        foreach (var package in packages.Where(p => !File.Exists(p.Path)))
        {
            var parts = package.Path.Split('/');
            var moved = Enumerable
                .Range(1, parts.Length - 1)
                .Select(start => new FileInfo(Path.Combine([dataDirectory, .. parts[start..]])))
                .FirstOrDefault(file => file.Exists && file.Length == package.Size)
                ?.FullName;
            if (moved is not null)
            {
                await db
                    .Packages.Where(p => p.Id == package.Id)
                    .ExecuteUpdateAsync(p => p.SetProperty(x => x.Path, moved), cancellationToken);
            }
        }
    }
}

using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Design;

namespace ClusterPanel.Infrastructure.Persistence;

/// <summary>
/// For <c>dotnet ef migrations add … --context PostgresDbContext --output-dir Persistence/Migrations/Postgres</c>. Does not connect.
/// </summary>
internal sealed class PostgresDesignTimeFactory : IDesignTimeDbContextFactory<PostgresDbContext>
{
    public PostgresDbContext CreateDbContext(string[] args) =>
        new(new DbContextOptionsBuilder<PostgresDbContext>().UseNpgsql("Host=design-time").Options);
}

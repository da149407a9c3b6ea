using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Design;

namespace ClusterPanel.Infrastructure.Persistence;

/// <summary>
/// For <c>dotnet ef migrations add … --context SqliteDbContext --output-dir Persistence/Migrations/Sqlite</c>. Opens no database.
/// </summary>
internal sealed class SqliteDesignTimeFactory : IDesignTimeDbContextFactory<SqliteDbContext>
{
    public SqliteDbContext CreateDbContext(string[] args) =>
        new(new DbContextOptionsBuilder<SqliteDbContext>().UseSqlite("Data Source=design-time.db").Options);
}

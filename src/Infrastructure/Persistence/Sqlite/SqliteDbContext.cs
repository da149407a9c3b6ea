using Microsoft.EntityFrameworkCore;

namespace ClusterPanel.Infrastructure.Persistence;

public sealed class SqliteDbContext(DbContextOptions<SqliteDbContext> options) : AppDbContext(options)
{
    internal override SqlDialect Dialect => SqliteDialect.Instance;
}

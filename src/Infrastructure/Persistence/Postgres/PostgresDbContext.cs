using Microsoft.EntityFrameworkCore;

namespace ClusterPanel.Infrastructure.Persistence;

public sealed class PostgresDbContext(DbContextOptions<PostgresDbContext> options) : AppDbContext(options)
{
    internal override SqlDialect Dialect => PostgresDialect.Instance;
}

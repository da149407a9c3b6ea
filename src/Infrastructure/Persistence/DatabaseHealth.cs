using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace ClusterPanel.Infrastructure.Persistence;

/// <summary>Queries the database once. Unlike the stores, it does not retry, because monitoring needs the current state.</summary>
internal sealed class DatabaseHealth(AppDbContextFactory factory) : IHealthCheck
{
    public async Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken cancellationToken = default)
    {
        // The pool does not promise to close a connection that EF Core has not opened.
        await using var db = factory.CreateUnpooled();
        var connection = db.Database.GetDbConnection();
        await connection.OpenAsync(cancellationToken);
        await using var command = connection.CreateCommand();
        command.CommandText = "SELECT 1";
        await command.ExecuteScalarAsync(cancellationToken);
        return HealthCheckResult.Healthy();
    }
}

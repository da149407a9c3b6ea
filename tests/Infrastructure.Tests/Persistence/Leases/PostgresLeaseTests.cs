using ClusterPanel.Infrastructure.Persistence;
using Microsoft.EntityFrameworkCore;

namespace ClusterPanel.Infrastructure.Tests.Persistence;

/// <summary>What leases need from PostgreSQL in particular.</summary>
public abstract class PostgresLeaseTests(IDatabases databases) : LeaseTests(databases)
{
    [Fact]
    public async Task Transaction_OfADeadProcess_DoesNotKeepTheLeaseLocked()
    {
        var timeout = await Panel
            .Get<IDbContextFactory<AppDbContext>>()
            .InTransactionAsync(db => db.Database.SqlQuery<string>($"SHOW idle_in_transaction_session_timeout").ToListAsync(Stop), Stop);

        Assert.Equal(["10s"], timeout);
    }
}

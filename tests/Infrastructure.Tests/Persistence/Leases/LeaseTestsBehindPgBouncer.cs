namespace ClusterPanel.Infrastructure.Tests.Persistence;

public sealed class LeaseTestsBehindPgBouncer(PgBouncerDatabases databases)
    : PostgresLeaseTests(databases),
        IClassFixture<PgBouncerDatabases>;

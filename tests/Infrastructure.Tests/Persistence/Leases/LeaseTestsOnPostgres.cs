namespace ClusterPanel.Infrastructure.Tests.Persistence;

public sealed class LeaseTestsOnPostgres(PostgresDatabases databases) : PostgresLeaseTests(databases);

namespace ClusterPanel.Infrastructure.Tests.Persistence;

public sealed class LeaseHolderTestsOnPostgres(PostgresDatabases databases) : LeaseHolderTests(databases);

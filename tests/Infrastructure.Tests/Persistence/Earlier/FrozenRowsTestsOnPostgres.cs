namespace ClusterPanel.Infrastructure.Tests.Persistence;

public sealed class FrozenRowsTestsOnPostgres(PostgresDatabases databases) : FrozenRowsTests(databases);

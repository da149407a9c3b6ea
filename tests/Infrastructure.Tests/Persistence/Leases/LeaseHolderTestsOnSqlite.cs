namespace ClusterPanel.Infrastructure.Tests.Persistence;

public sealed class LeaseHolderTestsOnSqlite(SqliteDatabases databases) : LeaseHolderTests(databases);

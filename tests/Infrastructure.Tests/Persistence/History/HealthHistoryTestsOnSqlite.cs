namespace ClusterPanel.Infrastructure.Tests.Persistence;

public sealed class HealthHistoryTestsOnSqlite(SqliteDatabases databases) : HealthHistoryTests(databases);

namespace ClusterPanel.Infrastructure.Tests.Persistence;

public sealed class DailyTestTestsOnSqlite(SqliteDatabases databases) : DailyTestTests(databases);

namespace ClusterPanel.Infrastructure.Tests.Persistence;

public sealed class FailedRepairTestsOnSqlite(SqliteDatabases databases) : FailedRepairTests(databases);

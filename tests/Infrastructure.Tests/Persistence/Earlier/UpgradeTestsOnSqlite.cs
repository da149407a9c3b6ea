namespace ClusterPanel.Infrastructure.Tests.Persistence;

public sealed class UpgradeTestsOnSqlite(SqliteDatabases databases) : UpgradeTests(databases, "sqlite");

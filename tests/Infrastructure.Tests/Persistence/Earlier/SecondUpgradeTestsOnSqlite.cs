namespace ClusterPanel.Infrastructure.Tests.Persistence;

public sealed class SecondUpgradeTestsOnSqlite(SqliteDatabases databases) : UpgradeTests(databases, "sqlite", through4534669: true);

namespace ClusterPanel.Infrastructure.Tests.Persistence;

public sealed class SettingStoreTestsOnSqlite(SqliteDatabases databases) : SettingStoreTests(databases);

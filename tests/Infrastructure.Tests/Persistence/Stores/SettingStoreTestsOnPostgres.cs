namespace ClusterPanel.Infrastructure.Tests.Persistence;

public sealed class SettingStoreTestsOnPostgres(PostgresDatabases databases) : SettingStoreTests(databases);

using ClusterPanel.Infrastructure.Tests.Persistence;

namespace ClusterPanel.Infrastructure.Tests.Secrets;

public sealed class SettingSecretTestsOnSqlite(SqliteDatabases databases) : SettingSecretTests(databases);

using ClusterPanel.Infrastructure.Tests.Persistence;

namespace ClusterPanel.Infrastructure.Tests.Secrets;

public sealed class SettingSecretTestsOnPostgres(PostgresDatabases databases) : SettingSecretTests(databases);

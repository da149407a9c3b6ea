namespace ClusterPanel.Infrastructure.Tests.Persistence;

public sealed class UpgradeTestsOnPostgres(PostgresDatabases databases) : UpgradeTests(databases, "postgres");

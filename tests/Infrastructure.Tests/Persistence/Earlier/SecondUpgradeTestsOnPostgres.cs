namespace ClusterPanel.Infrastructure.Tests.Persistence;

public sealed class SecondUpgradeTestsOnPostgres(PostgresDatabases databases) : UpgradeTests(databases, "postgres", through4534669: true);

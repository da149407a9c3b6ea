namespace ClusterPanel.Infrastructure.Tests.Persistence;

public sealed class HealthHistoryTestsOnPostgres(PostgresDatabases databases) : HealthHistoryTests(databases);

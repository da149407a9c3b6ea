namespace ClusterPanel.Infrastructure.Tests.Persistence;

public sealed class DailyTestTestsOnPostgres(PostgresDatabases databases) : DailyTestTests(databases);

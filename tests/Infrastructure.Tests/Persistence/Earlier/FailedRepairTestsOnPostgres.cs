namespace ClusterPanel.Infrastructure.Tests.Persistence;

public sealed class FailedRepairTestsOnPostgres(PostgresDatabases databases) : FailedRepairTests(databases);

namespace ClusterPanel.Infrastructure.Tests.Persistence;

public sealed class LossTestsOnPostgres(PostgresDatabases databases) : LossTests(databases);

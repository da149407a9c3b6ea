namespace ClusterPanel.Infrastructure.Tests.Persistence;

public sealed class LossTestsOnSqlite(SqliteDatabases databases) : LossTests(databases);

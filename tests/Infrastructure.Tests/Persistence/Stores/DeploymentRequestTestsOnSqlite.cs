namespace ClusterPanel.Infrastructure.Tests.Persistence;

public sealed class DeploymentRequestTestsOnSqlite(SqliteDatabases databases) : DeploymentRequestTests(databases);

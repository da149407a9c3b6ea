namespace ClusterPanel.Infrastructure.Tests.Persistence;

public sealed class DeploymentRequestTestsOnPostgres(PostgresDatabases databases) : DeploymentRequestTests(databases);

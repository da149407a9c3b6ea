using ClusterPanel.Infrastructure.Tests.Persistence;

namespace ClusterPanel.Infrastructure.Tests.Notifications;

public sealed class DeliveryTestsOnPostgres(PostgresDatabases databases) : DeliveryTests(databases);

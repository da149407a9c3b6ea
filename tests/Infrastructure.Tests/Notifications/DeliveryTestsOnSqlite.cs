using ClusterPanel.Infrastructure.Tests.Persistence;

namespace ClusterPanel.Infrastructure.Tests.Notifications;

public sealed class DeliveryTestsOnSqlite(SqliteDatabases databases) : DeliveryTests(databases);

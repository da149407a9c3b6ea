namespace ClusterPanel.Infrastructure.Tests.Persistence;

public sealed class LossTestsBehindPgBouncer(PgBouncerDatabases databases) : LossTests(databases), IClassFixture<PgBouncerDatabases>;

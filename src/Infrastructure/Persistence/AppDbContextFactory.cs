using Microsoft.Data.Sqlite;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Diagnostics;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace ClusterPanel.Infrastructure.Persistence;

internal sealed class AppDbContextFactory(IOptions<DatabaseOptions> database, IOptions<PanelOptions> panel, ILoggerFactory loggers)
    : IDbContextFactory<AppDbContext>
{
    private const int PoolSize = 16;

    // Lazy, so that the startup reports a wrong setting, and not the first class that requests the factory.
    private readonly Lazy<Contexts> _contexts = new(() => Configure(database.Value, panel.Value, loggers));

    /// <summary>A context from a pool, because creating one costs as much as a small query.</summary>
    public AppDbContext CreateDbContext() => _contexts.Value.Pooled();

    /// <summary>A context that nobody else gets. A page may still use that of its scope after the scope has ended.</summary>
    public AppDbContext CreateUnpooled() => _contexts.Value.Unpooled();

    private static Contexts Configure(DatabaseOptions database, PanelOptions panel, ILoggerFactory loggers)
    {
        if (database.IsPostgres)
        {
            var postgres = Common(new DbContextOptionsBuilder<PostgresDbContext>(), loggers)
                .UseNpgsql(PostgresSettings.Complete(database), o => o.ExecutionStrategy(d => new PatientExecutionStrategy(d)))
                .AddInterceptors(new PostgresTransactionSettings())
                .Options;
            return new(new PooledDbContextFactory<PostgresDbContext>(postgres, PoolSize).CreateDbContext, () =>
                new PostgresDbContext(postgres)
            );
        }

        var file = new SqliteConnectionStringBuilder
        {
            DataSource = panel.SqliteFile,
            ForeignKeys = true,
            DefaultTimeout = 10,
        };
        // Migrations rebuild tables with foreign keys off. SQLite can change this only outside of transactions, for the whole connection.
        var sqlite = Common(new DbContextOptionsBuilder<SqliteDbContext>(), loggers)
            .UseSqlite(file.ConnectionString, o => o.ExecutionStrategy(d => new PatientExecutionStrategy(d)))
            .ConfigureWarnings(w => w.Ignore(RelationalEventId.NonTransactionalMigrationOperationWarning))
            .AddInterceptors(new SqliteConnectionSettings())
            .Options;
        return new(new PooledDbContextFactory<SqliteDbContext>(sqlite, PoolSize).CreateDbContext, () => new SqliteDbContext(sqlite));
    }

    // A rejected change is often expected, for example if a name is taken. Other errors reach the log as exceptions.
    private static DbContextOptionsBuilder<T> Common<T>(DbContextOptionsBuilder<T> builder, ILoggerFactory loggers)
        where T : AppDbContext =>
        builder
            .UseLoggerFactory(loggers)
            .ConfigureWarnings(w =>
                w.Log(
                    (CoreEventId.SaveChangesFailed, LogLevel.Debug),
                    (CoreEventId.OptimisticConcurrencyException, LogLevel.Debug),
                    (RelationalEventId.CommandError, LogLevel.Debug),
                    (RelationalEventId.ConnectionError, LogLevel.Debug),
                    (RelationalEventId.CommandExecuted, LogLevel.Debug)
                )
            );

    private sealed record Contexts(Func<AppDbContext> Pooled, Func<AppDbContext> Unpooled);
}

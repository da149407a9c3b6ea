using Npgsql;

namespace ClusterPanel.Infrastructure.Persistence;

/// <summary>
/// An advisory lock that belongs to an open transaction. The server releases it when the transaction ends, for whatever reason. If
/// PgBouncer pools transactions, a session's lock would outlive its holder.
/// </summary>
internal static class PostgresStartLock
{
    // "clupanel" in ASCII: the same in every version of the panel.
    private const string Lock = "SET LOCAL idle_in_transaction_session_timeout = 0; SELECT pg_advisory_xact_lock(7164781117830555756)";

    private static readonly TimeSpan LockTimeout = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1);

    public static async Task<IAsyncDisposable> AcquireAsync(string connectionString, TimeProvider time, CancellationToken cancellationToken)
    {
        // A pooled connection would return to the pool with the lock.
        var target = new NpgsqlConnectionStringBuilder(connectionString) { Pooling = false };
        var where = $"{target.Host}:{target.Port}, database {target.Database}";
        var connection = new NpgsqlConnection(target.ConnectionString);
        var isOpen = false;
        try
        {
            await OpenAsync(connection, time, cancellationToken);
            isOpen = true;
            var transaction = await connection.BeginTransactionAsync(cancellationToken);
            await using var command = new NpgsqlCommand(Lock, connection, transaction) { CommandTimeout = (int)LockTimeout.TotalSeconds };
            await command.ExecuteNonQueryAsync(cancellationToken);
            return new Held(connection, transaction);
        }
        catch (Exception e)
        {
            await connection.DisposeAsync();
            if (e is not NpgsqlException)
            {
                throw;
            }

            throw new StartRefusedException(
                isOpen && e.InnerException is TimeoutException
                    ? $"Another panel process has been starting on PostgreSQL at {where} for {LockTimeout.TotalMinutes} minutes: "
                        + "stop it, then start this one again."
                    : $"The panel cannot use PostgreSQL at {where} (setting Database:ConnectionString): "
                        + $"{(e as PostgresException)?.MessageText ?? e.Message}{Advice(e)}",
                e
            );
        }
    }

    // PgBouncer's messages do not say what to do.
    private static string Advice(Exception e) =>
        e switch
        {
            PostgresException p when p.MessageText.Contains("startup parameter", StringComparison.Ordinal) =>
                ". PgBouncer does not support this parameter: "
                    + "remove it from the connection string and set it for the role (ALTER ROLE … SET …).",
            PostgresException p when p.MessageText.Contains("statement pooling", StringComparison.Ordinal) =>
                ". The panel needs transactions: set pool_mode = transaction (or session) for its database in PgBouncer.",
            _ => "",
        };

    // The database is often started together with the panel and needs some seconds longer.
    private static async Task OpenAsync(NpgsqlConnection connection, TimeProvider time, CancellationToken cancellationToken)
    {
        var started = time.GetTimestamp();
        while (true)
        {
            try
            {
                await connection.OpenAsync(cancellationToken);
                return;
            }
            catch (NpgsqlException e) when (e.IsTransient && time.GetElapsedTime(started) < LockTimeout / 4)
            {
                await Task.Delay(Pause, time, cancellationToken);
            }
        }
    }

    private sealed class Held(NpgsqlConnection connection, NpgsqlTransaction transaction) : IAsyncDisposable
    {
        public async ValueTask DisposeAsync()
        {
            await transaction.DisposeAsync();
            await connection.DisposeAsync();
        }
    }
}

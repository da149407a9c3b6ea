using System.Data.Common;
using Microsoft.EntityFrameworkCore.Diagnostics;

namespace ClusterPanel.Infrastructure.Persistence;

/// <summary>
/// Limits how long a transaction may be idle. Otherwise a process that died or hung inside one would lock its lease for the hours that
/// TCP needs to notice, and no other process could take over. Set in each transaction, because PgBouncer may run the next one in another
/// session.
/// </summary>
internal sealed class PostgresTransactionSettings : DbTransactionInterceptor
{
    private const string Settings = "SET LOCAL idle_in_transaction_session_timeout = '10s'";

    public override DbTransaction TransactionStarted(DbConnection connection, TransactionEndEventData eventData, DbTransaction result)
    {
        using var command = Command(connection, result);
        command.ExecuteNonQuery();
        return result;
    }

    public override async ValueTask<DbTransaction> TransactionStartedAsync(
        DbConnection connection,
        TransactionEndEventData eventData,
        DbTransaction result,
        CancellationToken cancellationToken = default
    )
    {
        await using var command = Command(connection, result);
        await command.ExecuteNonQueryAsync(cancellationToken);
        return result;
    }

    private static DbCommand Command(DbConnection connection, DbTransaction transaction)
    {
        var command = connection.CreateCommand();
        (command.CommandText, command.Transaction) = (Settings, transaction);
        return command;
    }
}

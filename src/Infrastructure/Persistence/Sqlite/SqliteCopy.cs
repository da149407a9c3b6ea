using ClusterPanel.Infrastructure.Secrets;
using Microsoft.Data.Sqlite;

namespace ClusterPanel.Infrastructure.Persistence;

/// <summary>Copies the embedded database to a backup, and back.</summary>
internal static class SqliteCopy
{
    // Result codes of SQLite (sqlite.org/rescode.html): another connection uses the database.
    private const int Busy = 5;
    private const int Locked = 6;

    // What SQLite keeps beside a database. It would be applied to the file that takes its place.
    private static readonly string[] Journals = ["-wal", "-shm", "-journal"];

    public static async Task SaveAsync(string databaseFile, string backup, CancellationToken cancellationToken)
    {
        await using var from = await OpenAsync(databaseFile, cancellationToken);
        await using var to = await OpenAsync(backup, cancellationToken);
        await ExecuteAsync(from, "PRAGMA busy_timeout = 10000", cancellationToken);
        from.BackupDatabase(to);
    }

    /// <summary>Moves the backup to the database's place, whose file stays as <c>….replaced</c>.</summary>
    /// <exception cref="StartRefusedException">The file is no backup, or a panel runs. The database has not changed.</exception>
    public static async Task RestoreAsync(string databaseFile, string backup, CancellationToken cancellationToken)
    {
        try
        {
            await using var connection = await OpenAsync(backup, cancellationToken);
            await ExecuteAsync(connection, "PRAGMA journal_mode = DELETE", cancellationToken);
            await ExecuteAsync(connection, DatabaseBackup.RaiseTokens, cancellationToken);
        }
        catch (SqliteException e)
        {
            throw new StartRefusedException(
                $"The file is not a complete backup of an embedded database ({e.Message.TrimEnd('.')}), so nothing was restored.",
                e
            );
        }

        await CloseAsync(databaseFile, cancellationToken);

        // A second restore, after one of the wrong file, must not overwrite the original.
        var names = Enumerable.InfiniteSequence(1, 1).Select(n => n == 1 ? $"{databaseFile}.replaced" : $"{databaseFile}.replaced-{n}");
        File.Move(databaseFile, names.First(name => !File.Exists(name)));
        File.Move(backup, databaseFile);
        PrivateFiles.FlushDirectory(Path.GetDirectoryName(databaseFile)!);
    }

    private static async Task CloseAsync(string databaseFile, CancellationToken cancellationToken)
    {
        try
        {
            // Only the last connection can leave the write-ahead log.
            await using var connection = await OpenAsync(databaseFile, cancellationToken);
            await ExecuteAsync(connection, "SELECT count(*) FROM sqlite_master", cancellationToken);
            await ExecuteAsync(connection, "PRAGMA journal_mode = DELETE", cancellationToken);
        }
        catch (SqliteException e) when (e.SqliteErrorCode is Busy or Locked)
        {
            throw new StartRefusedException("A panel uses the database, so nothing was restored: stop all panels first.", e);
        }
        catch (SqliteException)
        {
            // A damaged database is a reason to restore a backup.
        }

        foreach (var journal in Journals)
        {
            File.Delete(databaseFile + journal);
        }
    }

    private static async Task<SqliteConnection> OpenAsync(string file, CancellationToken cancellationToken)
    {
        var connection = new SqliteConnection(
            new SqliteConnectionStringBuilder
            {
                DataSource = file,
                Mode = SqliteOpenMode.ReadWrite,
                Pooling = false,
                DefaultTimeout = 2,
            }.ConnectionString
        );
        await connection.OpenAsync(cancellationToken);
        return connection;
    }

    // Takes a single statement: after one that returns rows, the library ignores the errors of the next.
    private static async Task ExecuteAsync(SqliteConnection connection, string sql, CancellationToken cancellationToken)
    {
        await using var command = connection.CreateCommand();
        command.CommandText = sql;
        await command.ExecuteNonQueryAsync(cancellationToken);
    }
}

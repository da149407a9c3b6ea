using Microsoft.Data.Sqlite;
using Microsoft.Extensions.Logging;

namespace ClusterPanel.Infrastructure.Persistence;

/// <summary>
/// Chooses SQLite's journal by the database's file system. The write-ahead log needs shared memory, which network file systems do not
/// provide ("WAL does not work over a network filesystem", sqlite.org/wal.html). The rollback journal needs only file locks.
/// </summary>
internal sealed class SqliteJournal(ILogger<SqliteJournal> logger)
{
    /// <summary>Kind and name of a directory's file system. Tests replace it.</summary>
    public Func<string, (DriveType Kind, string Name)> FileSystemOf { get; init; } =
        directory =>
        {
            var drive = new DriveInfo(directory);
            return (drive.DriveType, drive.DriveFormat);
        };

    /// <summary>Sets the journal before anything else opens the database. The file stores the setting. Runs under the start lock.</summary>
    /// <exception cref="StartRefusedException">The file system does not support locks.</exception>
    public async Task SetAsync(string databaseFile, CancellationToken cancellationToken)
    {
        var directory = Path.GetDirectoryName(databaseFile)!;
        var (kind, name) = FileSystemOf(directory);

        // File systems that are not known as local disks (fuse.sshfs, smb3, virtiofs …) get the journal that works everywhere.
        if (kind is DriveType.Fixed or DriveType.Ram or DriveType.Removable)
        {
            await using var connection = await OpenAsync(databaseFile, cancellationToken);
            await ExecuteAsync(connection, "PRAGMA journal_mode = WAL", cancellationToken);
            return;
        }

        try
        {
            await using var connection = await OpenAsync(databaseFile, cancellationToken);

            // With exclusive access, SQLite needs no shared memory to read a write-ahead log that is left from a local disk.
            await ExecuteAsync(connection, "PRAGMA locking_mode = EXCLUSIVE", cancellationToken);
            await ExecuteAsync(connection, "PRAGMA journal_mode = DELETE", cancellationToken);
        }
        catch (SqliteException e)
        {
            throw new StartRefusedException(
                $"The embedded database cannot be used in {directory}, which is not on a local disk ({name}): "
                    + $"{e.Message.TrimEnd('.')}. Stop other processes that use it, "
                    + "move it to a local disk (Panel:DataDirectory), or use PostgreSQL (Database:ConnectionString).",
                e
            );
        }

        Log.NotOnALocalDisk(logger, directory, name);
    }

    private static async Task<SqliteConnection> OpenAsync(string databaseFile, CancellationToken cancellationToken)
    {
        var connection = new SqliteConnection(
            new SqliteConnectionStringBuilder
            {
                DataSource = databaseFile,
                Pooling = false,
                DefaultTimeout = 10,
            }.ConnectionString
        );
        await connection.OpenAsync(cancellationToken);
        return connection;
    }

    private static async Task ExecuteAsync(SqliteConnection connection, string pragma, CancellationToken cancellationToken)
    {
        await using var command = connection.CreateCommand();
        command.CommandText = pragma;
        await command.ExecuteNonQueryAsync(cancellationToken);
    }
}

using Microsoft.Data.Sqlite;

namespace ClusterPanel.Tests.Fakes;

/// <summary>A copy of a database in use, like that of .backup in sqlite3.</summary>
public static class SqliteBackup
{
    public static async Task TakeAsync(string database, string copy)
    {
        await using var from = new SqliteConnection($"Data Source={database};Pooling=False");
        await using var to = new SqliteConnection($"Data Source={copy};Pooling=False");
        await from.OpenAsync();
        from.BackupDatabase(to);
    }
}

using ClusterPanel.Infrastructure.Persistence;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.Logging.Abstractions;

namespace ClusterPanel.Infrastructure.Tests.Persistence;

/// <summary>SQLite's write-ahead log does not work on network file systems.</summary>
public sealed class SqliteJournalTests(SqliteDatabases databases)
{
    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(DriveType.Fixed, "ext4", "wal")]
    [InlineData(DriveType.Ram, "tmpfs", "wal")]
    [InlineData(DriveType.Network, "nfs4", "delete")]
    [InlineData(DriveType.Network, "cifs", "delete")]
    [InlineData(DriveType.Unknown, "fuse.sshfs", "delete")]
    public async Task Journal_DatabaseMovedToAnotherFileSystem_IsOneThatWorksThere(DriveType kind, string name, string expected)
    {
        // Created on a local disk, so it has a write-ahead log.
        var settings = await databases.CreateStartedAsync();
        await using (var panel = new TestPanel(settings.ToConfiguration(), journal: On(kind, name)))
        {
            await panel.StartAsync();

            await Task.WhenAll(Enumerable.Range(0, 8).Select(_ => Task.Run(panel.AddClusterAsync, Stop)));

            Assert.Equal(8, (await panel.Clusters.ListAsync(Stop)).Count);
            await using var connection = new SqliteConnection($"Data Source={settings.SqliteFile};Pooling=false");
            await connection.OpenAsync(Stop);
            await using var command = new SqliteCommand("PRAGMA journal_mode", connection);
            Assert.Equal(expected, await command.ExecuteScalarAsync(Stop));
        }

        await databases.DropAsync(settings);
    }

    [Fact]
    public async Task Start_FileSystemWithoutWorkingLocks_IsRefusedWithWhatToDo()
    {
        var settings = await databases.CreateStartedAsync();
        await using (var other = new SqliteConnection($"Data Source={settings.SqliteFile};Pooling=false"))
        {
            await other.OpenAsync(Stop);
            await using var locked = other.BeginTransaction();
            var journal = On(DriveType.Network, "nfs");

            var refused = await Assert.ThrowsAsync<StartRefusedException>(() => journal.SetAsync(settings.SqliteFile, Stop));

            Assert.Contains("(nfs)", refused.Message, StringComparison.Ordinal);
            Assert.Contains("Database:ConnectionString", refused.Message, StringComparison.Ordinal);
        }

        await databases.DropAsync(settings);
    }

    private static SqliteJournal On(DriveType kind, string name) =>
        new(NullLogger<SqliteJournal>.Instance) { FileSystemOf = _ => (kind, name) };
}

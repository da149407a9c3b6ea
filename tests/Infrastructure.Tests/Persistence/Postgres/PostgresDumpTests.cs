using System.Text;
using ClusterPanel.Infrastructure.Persistence;

namespace ClusterPanel.Infrastructure.Tests.Persistence;

/// <summary>PostgreSQL's own pg_dump is the judge. A migration that creates a new kind of object fails here.</summary>
public sealed class PostgresDumpTests(PostgresDatabases databases) : DatabaseTests(databases)
{
    private readonly PostgresDatabases _databases = databases;

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Restore_FileOfThePanelOrOfPgDump_GivesTheSameSchemaAndRows(bool isOwn)
    {
        await Panel.AddClusterAsync();
        await Panel.Get<SettingStore>().SaveAsync("odd", "a\\b\t'c';\r\n\\.\n-- d\nCOPY 集群 @e", Stop);
        using var own = new MemoryStream();
        await Panel.Get<DatabaseBackup>().SaveAsync(own, Stop);
        using var backup = new MemoryStream(isOwn ? own.ToArray() : await _databases.BackUpAsync(Settings));
        var restored = await _databases.CreateStartedAsync();

        await using (var panel = new TestPanel(restored.ToConfiguration()))
        {
            await panel.Get<DatabaseBackup>().RestoreAsync(backup, null, Stop);
            await panel.ExecuteAsync($"""UPDATE "ClusterLeases" SET "Token" = "Token" - 1000""");
        }

        Assert.Equal(await DescribeAsync(Settings), await DescribeAsync(restored));
        await _databases.DropAsync(restored);
    }

    [Fact]
    public async Task Restore_StatementFailsAfterTheRows_ChangesNothing()
    {
        var before = await DescribeAsync(Settings);
        using var backup = new MemoryStream();
        await Panel.Get<DatabaseBackup>().SaveAsync(backup, Stop);
        backup.Write("DELETE FROM \"Settings\"; SELECT 1 / 0;\n"u8);
        backup.Position = 0;

        await Assert.ThrowsAsync<StartRefusedException>(() => Panel.Get<DatabaseBackup>().RestoreAsync(backup, null, Stop));

        Assert.Equal(before, await DescribeAsync(Settings));
    }

    // The lines with \restrict have a random key.
    private async Task<List<string>> DescribeAsync(TestSettings settings) =>
        [.. Encoding.UTF8.GetString(await _databases.BackUpAsync(settings)).Split('\n').Where(l => !l.Contains("restrict ")).Order()];
}

using ClusterPanel.Core.Backups;
using ClusterPanel.Infrastructure.Backups;
using ClusterPanel.Infrastructure.Persistence;
using ClusterPanel.Infrastructure.Secrets;
using Microsoft.Data.Sqlite;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;

namespace ClusterPanel.Infrastructure.Tests.Persistence;

/// <summary>With the defaults, a panel survives the loss of its database, and can go back after an upgrade.</summary>
public abstract class LossTests(IDatabases databases) : DatabaseTests(databases)
{
    private const string Key = "0123-4567-89AB-CDEF-GHJK-MNPQ-RSTV-WXYZ";
    private readonly IDatabases _databases = databases;

    private BackupStore Store => Panel.Get<BackupStore>();

    private string[] Copies => Directory.GetFiles(Settings.DataDirectory, "panel-*-before-upgrade.backup");

    [Theory]
    [InlineData(0)]
    [InlineData(2)]
    public async Task EmptyDatabase_BesideKeysAndBackups_NamesTheBackupThatBringsAllBack(int rotations)
    {
        var credential = await Panel.AddCredentialAsync();
        await BackUpAsync();
        for (var i = 0; i < rotations; i++)
        {
            await Panel.Get<MasterKeyRotation>().RunAsync(prepareOnly: false, Stop);
        }

        var lost = await LoseDatabaseAsync();
        string? newest;
        await using (var empty = await TestPanel.StartAsync(lost))
        {
            (_, newest) = (await empty.Get<EarlierData>().FindAsync(Stop))!.Value;
        }

        await using var panel = await RestoreAsync(lost, newest!, null);

        Assert.Equal("secret", (await panel.Credentials.OpenAsync(credential.Id, Stop)).Secrets.Password);
        Assert.Null(await panel.Get<EarlierData>().FindAsync(Stop));
        var canary = await panel.Get<SettingStore>().FindAsync(MasterKeyCanary.Setting, Stop);
        Assert.True(MasterKeyCanary.IsSealedWith(canary!, panel.Get<MasterKeyFile>().Read().Single()));
        Assert.All(Directory.GetFiles(lost.DataDirectory, "*.wrapped"), f => Assert.DoesNotContain(Key, File.ReadAllText(f)));
        await _databases.DropAsync(lost);
    }

    [Fact]
    public async Task Restore_EncryptedFileWithoutTheKeptKey_NeedsTheOwnersCopy()
    {
        var credential = await Panel.AddCredentialAsync();
        await BackUpAsync();
        var lost = await LoseDatabaseAsync();
        Array.ForEach(Directory.GetFiles(lost.DataDirectory, "*.wrapped"), File.Delete);
        var file = Directory.GetFiles(Path.Combine(lost.DataDirectory, "backups")).Single();

        foreach (var wrong in new[] { null, "short", RecoveryKey.Create() })
        {
            var refused = await Assert.ThrowsAsync<StartRefusedException>(() => RestoreAsync(lost, file, wrong));
            Assert.Contains(DatabaseBackup.KeyVariable, refused.Message, StringComparison.Ordinal);
        }

        await using var panel = await RestoreAsync(lost, file, Key.Replace('-', ' '));
        Assert.Equal(credential.Id, Assert.Single(await panel.Credentials.ListAsync(Stop)).Id);
        Assert.Empty(Directory.GetFiles(lost.DataDirectory, "backup-*"));
        await _databases.DropAsync(lost);
    }

    [Fact]
    public async Task Start_BackupsOfAnEarlierVersion_KeepsTheirKeys()
    {
        string[] keys = [Key, RecoveryKey.Create()];
        foreach (var key in keys)
        {
            await Store.SaveAsync(new(Guid.NewGuid(), Guid.NewGuid(), "prod", BackupOrigin.Requested), key, null, Stop);
        }

        Array.ForEach(Directory.GetFiles(Settings.DataDirectory, "*.wrapped"), File.Delete);
        await Panel.StartAsync();

        Assert.Equal(keys.Order(), Panel.Get<WrappedKeys>().ReadRecoveryKeys().Order());
    }

    [Fact]
    public async Task Start_FirstOneAndTheNext_FindNothingEarlierAndCopyNothing()
    {
        await Panel.StartAsync();

        Assert.Null(await Panel.Get<EarlierData>().FindAsync(Stop));
        Assert.Empty(Copies);
    }

    [Theory]
    [InlineData(null)]
    [InlineData("RepeatedRequests")]
    public async Task Start_DatabaseOfAnotherVersion_CopiesItOnceAndUnchanged(string? schema)
    {
        var credential = await Panel.AddCredentialAsync();
        await BecomeEarlierAsync(schema);
        var migrations = await CountMigrationsAsync(Panel);

        await Panel.StartAsync();
        var copy = await File.ReadAllBytesAsync(Assert.Single(Copies), Stop);
        File.Delete(Copies[0]);
        await Panel.StartAsync();

        Assert.Empty(Copies);

        // With the databases' own programs, as earlier versions do.
        var restored = await _databases.RestoreAsync(copy);
        File.Copy(Settings.MasterKeyFile, restored.MasterKeyFile);
        await using var panel = new TestPanel(restored.ToConfiguration());
        Assert.Equal(migrations, await CountMigrationsAsync(panel));
        await panel.StartAsync();
        Assert.Equal("secret", (await panel.Credentials.OpenAsync(credential.Id, Stop)).Secrets.Password);
        await _databases.DropAsync(restored);
    }

    [Fact]
    public async Task Start_CopyFails_DoesNotMigrate()
    {
        await BecomeEarlierAsync("RepeatedRequests");
        var migrations = await CountMigrationsAsync(Panel);
        var time = new FakeTimeProvider(new DateTimeOffset(2026, 5, 1, 3, 0, 0, TimeSpan.Zero));
        Directory.CreateDirectory(Path.Combine(Settings.DataDirectory, "panel-20260501-030000-before-upgrade.backup"));
        await using var panel = new TestPanel(Settings.ToConfiguration(), time);

        var refused = await Assert.ThrowsAsync<StartRefusedException>(panel.StartAsync);

        Assert.Contains($"cannot copy it to {Settings.DataDirectory}", refused.Message, StringComparison.Ordinal);
        Assert.Equal(migrations, await CountMigrationsAsync(Panel));
    }

    [Fact]
    public async Task Schedule_OfThePanel_IsDailyAndFollowsAFirstBackupUnlessItIsOff()
    {
        var daily = await Store.GetScheduleAsync(Backup.OfPanel, Stop);
        Assert.Equal(TimeSpan.FromDays(1), daily.Next(daily.DueAt!.Value) - daily.DueAt);

        var at = new DateTimeOffset(2026, 5, 1, 12, 0, 0, TimeSpan.Zero);
        var first = new Backup(Guid.NewGuid(), Guid.NewGuid(), "prod", BackupOrigin.Scheduled) { VerifiedAt = at };
        await Store.SaveAsync(first, Key, null, Stop);
        await Store.SaveAsync(first with { Id = Guid.NewGuid(), VerifiedAt = at.AddHours(1) }, Key, null, Stop);
        Assert.Equal(at, (await Store.GetScheduleAsync(Backup.OfPanel, Stop)).DueAt);

        await Store.SaveScheduleAsync(new(Backup.OfPanel), TestPanel.Seeded, Stop);
        await Panel.StartAsync();
        await Store.SaveAsync(first with { Id = Guid.NewGuid(), ClusterId = Guid.NewGuid() }, Key, null, Stop);
        Assert.Equal(new(Backup.OfPanel), await Store.GetScheduleAsync(Backup.OfPanel, Stop));
    }

    private static Task<long> CountMigrationsAsync(TestPanel panel) =>
        panel.CountAsync($"""SELECT COUNT(*) AS "Value" FROM "__EFMigrationsHistory" """);

    private static async Task<TestPanel> RestoreAsync(TestSettings settings, string file, string? key)
    {
        await using (var command = new TestPanel(settings.ToConfiguration()))
        {
            // Stands for the end of the processes that have used this database.
            await using var db = command.OpenDatabase();
            if (db.Database.GetDbConnection() is SqliteConnection connection)
            {
                SqliteConnection.ClearPool(connection);
            }

            await using var input = File.OpenRead(file);
            await command.Get<DatabaseBackup>().RestoreAsync(input, key, Stop);
        }

        return await TestPanel.StartAsync(settings);
    }

    private async Task BecomeEarlierAsync(string? schema)
    {
        await Panel.ExecuteAsync($"""DELETE FROM "Settings" WHERE "Key" = {UpgradeCopy.Setting}""");
        await using var db = Panel.OpenDatabase();
        await db.GetService<IMigrator>().MigrateAsync(schema, Stop);
    }

    private async Task BackUpAsync()
    {
        await Store.SaveRecoveryKeyAsync(Key, TestPanel.Seeded, Stop);
        var vault = new BackupVault(Store, new BackupFolders(Panel.Get<IOptions<PanelOptions>>()), TimeProvider.System);
        var backups = new PanelBackups(Store, vault, Panel.Get<DatabaseBackup>(), TimeProvider.System);
        await backups.RunAsync(await Store.GetScheduleAsync(Backup.OfPanel, Stop), Stop);
        Assert.Null((await Store.GetScheduleAsync(Backup.OfPanel, Stop)).Problem);
    }

    // The same files beside an empty database.
    private async Task<TestSettings> LoseDatabaseAsync()
    {
        var lost = await _databases.CreateEmptyAsync();
        Directory.CreateDirectory(Path.Combine(lost.DataDirectory, "backups"));
        foreach (var file in Directory.GetFiles(Settings.DataDirectory, "*", SearchOption.AllDirectories))
        {
            if (!file.StartsWith(Settings.SqliteFile, StringComparison.Ordinal))
            {
                File.Copy(file, Path.Combine(lost.DataDirectory, Path.GetRelativePath(Settings.DataDirectory, file)), overwrite: true);
            }
        }

        return lost;
    }
}

using ClusterPanel.Core.Hosts;
using ClusterPanel.Infrastructure.Persistence;
using ClusterPanel.Infrastructure.Tests.Persistence;
using Microsoft.AspNetCore.DataProtection.KeyManagement;
using Microsoft.EntityFrameworkCore;

namespace ClusterPanel.Infrastructure.Tests.Secrets;

/// <summary>What docs/backup-and-restore.md promises.</summary>
public abstract class BackupTests(IDatabases databases) : DatabaseTests(databases)
{
    private const string Secret = "Kanarienvogel-4711";
    private readonly IDatabases _databases = databases;

    [Fact]
    public async Task Restore_DatabaseAndKeyFile_Continues()
    {
        var (credential, cluster) = await FillAsync();
        var backup = await _databases.BackUpAsync(Settings);
        var restored = await _databases.RestoreAsync(backup);
        File.Copy(Settings.MasterKeyFile, restored.MasterKeyFile);

        await using (var panel = await TestPanel.StartAsync(restored))
        {
            Assert.Equal(Panel.Get<PanelId>().Value, panel.Get<PanelId>().Value);
            Assert.Equal(Secret, (await panel.Credentials.OpenAsync(credential, Stop)).Secrets.Password);
            Assert.Equal(Sample.Kubeconfig, await panel.Clusters.OpenKubeconfigAsync(cluster, Stop));

            // Hosts may have seen a higher token than the one in the backup.
            await panel.ExecuteAsync($"""UPDATE "ClusterLeases" SET "Token" = "Token" + 1000""");
            var lease = (await panel.Leases.ClaimAsync("the restored panel", Stop))!;
            Assert.Equal((cluster, 1001), (lease.ClusterId, lease.Token));
            await panel.AddCredentialAsync();
        }

        await _databases.DropAsync(restored);
    }

    [Fact]
    public async Task Backup_WithoutTheKeyFile_RevealsNoSecret()
    {
        await FillAsync();
        var backup = await _databases.BackUpAsync(Settings);

        Assert.False(Traces.Has(backup, Secret));
        Assert.False(Traces.Has(backup, "client-key-data"));
        Assert.False(Traces.Has(backup, (await File.ReadAllTextAsync(Settings.MasterKeyFile, Stop)).Trim()));
        var ringKeys = Panel
            .Get<IKeyManager>()
            .GetAllKeys()
            .Select(k => k.Descriptor.ExportToXml().SerializedDescriptorElement.Descendants("value").Single().Value)
            .ToList();
        Assert.NotEmpty(ringKeys);
        Assert.DoesNotContain(ringKeys, k => Traces.Has(backup, k));

        // Verifies the search itself: it finds what is not secret.
        Assert.True(Traces.Has(backup, "credential-of-the-backup"));
    }

    [Fact]
    public async Task Restore_WithoutTheKeyFileOrWithAnother_IsRefusedInOneSentence()
    {
        await FillAsync();
        var restored = await _databases.RestoreAsync(await _databases.BackUpAsync(Settings));

        var missing = await Assert.ThrowsAsync<StartRefusedException>(() => TestPanel.StartAsync(restored));
        await MasterKeys.WriteAsync(restored.MasterKeyFile);
        var another = await Assert.ThrowsAsync<StartRefusedException>(() => TestPanel.StartAsync(restored));

        Assert.Contains($"{restored.MasterKeyFile}", missing.Message, StringComparison.Ordinal);
        Assert.Contains("is missing", missing.Message, StringComparison.Ordinal);
        Assert.Contains("master key is not the one", another.Message, StringComparison.Ordinal);
        Assert.DoesNotContain('\n', missing.Message + another.Message);
        await _databases.DropAsync(restored);
    }

    [Fact]
    public async Task Restore_BackupFromBeforeARotation_NeedsTheOldKey()
    {
        var (credential, _) = await FillAsync();
        var old = await File.ReadAllBytesAsync(Settings.MasterKeyFile, Stop);
        var restored = await _databases.RestoreAsync(await _databases.BackUpAsync(Settings));
        await Panel.Get<MasterKeyRotation>().RunAsync(prepareOnly: false, Stop);
        File.Copy(Settings.MasterKeyFile, restored.MasterKeyFile);

        await Assert.ThrowsAsync<StartRefusedException>(() => TestPanel.StartAsync(restored));
        await File.WriteAllBytesAsync(restored.MasterKeyFile, old, Stop);
        await using (var panel = await TestPanel.StartAsync(restored))
        {
            Assert.Equal(Secret, (await panel.Credentials.OpenAsync(credential, Stop)).Secrets.Password);
        }

        await _databases.DropAsync(restored);
    }

    [Fact]
    public async Task Restore_WithTheCommands_ContinuesWithRaisedTokens()
    {
        var (credential, cluster) = await FillAsync();
        using var backup = await SaveAsync();
        var restored = await _databases.CreateEmptyAsync();
        File.Copy(Settings.MasterKeyFile, restored.MasterKeyFile, overwrite: true);

        await using (var panel = new TestPanel(restored.ToConfiguration()))
        {
            await panel.Get<DatabaseBackup>().RestoreAsync(backup, null, Stop);
            await panel.StartAsync();
            Assert.Equal(Secret, (await panel.Credentials.OpenAsync(credential, Stop)).Secrets.Password);
            var lease = (await panel.Leases.ClaimAsync("the restored panel", Stop))!;
            Assert.Equal((cluster, 1001), (lease.ClusterId, lease.Token));
        }

        await _databases.DropAsync(restored);
    }

    [Fact]
    public async Task Restore_OverTheDatabaseOfARunningPanel_IsRefusedAndChangesNothing()
    {
        using var backup = await SaveAsync();
        await Panel.AddCredentialAsync();

        var refused = await Assert.ThrowsAsync<StartRefusedException>(() => Panel.Get<DatabaseBackup>().RestoreAsync(backup, null, Stop));

        Assert.Contains("nothing was restored", refused.Message, StringComparison.Ordinal);
        Assert.Single(await Panel.Credentials.ListAsync(Stop));
        Assert.Empty(Directory.GetFiles(Settings.DataDirectory, "backup-*"));
    }

    [Fact]
    public async Task Restore_TruncatedFile_IsRefusedAndLeavesTheDatabaseEmpty()
    {
        using var backup = await SaveAsync();
        backup.SetLength(backup.Length / 2);
        var restored = await _databases.CreateEmptyAsync();

        await using (var panel = new TestPanel(restored.ToConfiguration()))
        {
            var refused = await Assert.ThrowsAsync<StartRefusedException>(() =>
                panel.Get<DatabaseBackup>().RestoreAsync(backup, null, Stop)
            );

            Assert.Contains("not a complete backup", refused.Message, StringComparison.Ordinal);
            await using var db = panel.OpenDatabase();
            Assert.Empty(await db.Database.GetAppliedMigrationsAsync(Stop));
        }

        await _databases.DropAsync(restored);
    }

    private async Task<MemoryStream> SaveAsync()
    {
        var backup = new MemoryStream();
        await Panel.Get<DatabaseBackup>().SaveAsync(backup, Stop);
        backup.Position = 0;
        return backup;
    }

    private async Task<(Guid Credential, Guid Cluster)> FillAsync()
    {
        var credential = Sample.Credential("credential-of-the-backup");
        var secrets = new CredentialSecrets
        {
            Password = Secret,
            PrivateKey = Secret,
            Passphrase = Secret,
            SudoPassword = Secret,
        };
        await Panel.Credentials.AddAsync(credential, secrets, TestPanel.Seeded, Stop);
        var (cluster, _) = await Panel.AddClusterAsync();
        await Panel.Clusters.SaveKubeconfigAsync(cluster.Id, Sample.Kubeconfig, Stop);
        return (credential.Id, cluster.Id);
    }
}

using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Tests.Changes;

namespace ClusterPanel.Core.Tests.Backups;

public sealed class BackupImportTests
{
    private readonly ClusterChangeBench _bench = new();

    public BackupImportTests() => _bench.Backups.RecoveryKey = SampleBackup.Key;

    [Fact]
    public async Task Import_IntoAnEmptyPanel_AddsHostsClusterAndSecretsButNeedsALogin()
    {
        var spec = Samples.Spec() with { EncryptsSecrets = true, EncryptionKey = new("encryption-key") };
        var files = SampleBackup.Files();
        files[BackupArchive.NameOf(spec.EncryptionKey)] = [1, 2, 3];
        var file = _bench.Folder.Files[(await _bench.Vault.SaveAsync(SampleBackup.Archive(spec, files))).FileName];
        var known = new Host
        {
            Name = "mine",
            Address = Samples.Host(4).Address,
            CredentialId = Samples.CredentialId,
        };
        var (clusters, hosts, folder) = (new FakeClusterStore(), new FakeHostStore([known]), new MemoryFolder());
        var store = new FakeBackupStore();
        var import = new BackupImport(
            new FakeAccess(),
            SampleBackup.Vault(store, folder),
            store,
            clusters,
            new FakeCredentialStore(Samples.CredentialId),
            hosts,
            TimeProvider.System
        );
        var stop = TestContext.Current.CancellationToken;

        var refusal = await Assert.ThrowsAsync<InvalidInputException>(() =>
            import.UploadAsync(new MemoryStream(file), SampleBackup.Key, null, stop)
        );
        Assert.Equal(("credential", 0), (refusal.Errors.Single().Field, folder.Files.Count));
        var backup = await import.UploadAsync(new MemoryStream(file), SampleBackup.Key, Samples.CredentialId, stop);

        var cluster = Assert.Single(clusters.Clusters);
        Assert.Equal((Samples.ClusterId, file.Length, SampleBackup.Key), (cluster.Id, backup.Size, store.RecoveryKey));
        Assert.Equal([1, 2, 3], cluster.Spec.EncryptionKey!.Content!);
        Assert.Equal(known.Id, cluster.Spec.Workers.First().HostId);
        Assert.Equal(Samples.Host(1).TrustedKey, (await hosts.FindAsync(Samples.HostId(1), stop))!.TrustedKey);
    }

    [Theory]
    [InlineData(false, BackupOrigin.Requested)]
    [InlineData(true, BackupOrigin.Imported)]
    public async Task Import_KnownBackup_IsLeftToItsOwnerOnlyAsAnotherFile(bool isCopy, BackupOrigin origin)
    {
        var known = await _bench.Vault.SaveAsync(SampleBackup.Archive(Samples.Spec(), SampleBackup.Files()));
        var stop = TestContext.Current.CancellationToken;
        await _bench.Backups.SaveAsync(known with { Origin = BackupOrigin.Requested }, SampleBackup.Key, null, stop);
        _bench.Folder.Files["copy.gpg"] = _bench.Folder.Files[known.FileName];
        var clusters = new FakeClusterStore { Clusters = { Samples.Cluster() } };
        var import = new BackupImport(
            new FakeAccess(),
            _bench.Vault,
            _bench.Backups,
            clusters,
            new FakeCredentialStore(Samples.CredentialId),
            new FakeHostStore(),
            _bench.Time
        );

        var imported = await import.ImportAsync(known.TargetId, isCopy ? "copy.gpg" : known.FileName, SampleBackup.Key, null, stop);

        Assert.Equal((known.Id, origin), (imported.Id, imported.Origin));
    }
}

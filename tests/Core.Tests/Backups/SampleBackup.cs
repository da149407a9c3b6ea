using System.Text;
using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Tests.Steps;

namespace ClusterPanel.Core.Tests.Backups;

internal static class SampleBackup
{
    public const string Key = "0123-4567-89AB-CDEF-GHJK-MNPQ-RSTV-WXYZ";

    public static readonly DateTimeOffset TakenAt = Samples.Now.AddDays(-1);

    public static BackupVault Vault(FakeBackupStore? store = null, MemoryFolder? folder = null, TimeProvider? time = null) =>
        new(store ?? new() { RecoveryKey = Key }, folder ?? new(), time ?? TimeProvider.System);

    /// <summary>The files of a master.</summary>
    public static Dictionary<string, byte[]> Files() =>
        JoinMaterial
            .PkiFiles.Select(f => "pki/" + f)
            .Append("admin.conf")
            .ToDictionary(f => BackupArchive.NameOnMaster("/etc/kubernetes/" + f), f => Encoding.UTF8.GetBytes(TestPki.Text(f)));

    public static BackupArchive Archive(ClusterSpec? spec = null, Dictionary<string, byte[]>? files = null)
    {
        spec ??= Samples.Spec();
        var hosts = Enumerable.Range(1, 8).Select(Samples.Host).Where(h => spec.Holds(h.Id)).Select(BackupHost.Of);
        return new(new(Guid.NewGuid(), Samples.ClusterId, TakenAt, spec, [.. hosts]), files ?? Files());
    }

    public static Task<Backup> SaveAsync(this BackupVault vault, BackupArchive archive, byte[]? snapshot = null)
    {
        var (id, cluster, takenAt, spec, _) = archive.Manifest;
        return vault.SaveAsync(
            new(id, cluster, spec.Name, BackupOrigin.Requested) { TakenAt = takenAt, Version = spec.Version },
            BackupArchive.Extension,
            to =>
            {
                archive.Write(to, new MemoryStream(snapshot ?? "the snapshot"u8.ToArray()));
                return Task.CompletedTask;
            },
            TestContext.Current.CancellationToken
        );
    }
}

using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;
using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Tests.Shell;
using Microsoft.Extensions.Time.Testing;

namespace ClusterPanel.Core.Tests.Backups;

public sealed class BackupFileTests : IDisposable
{
    private readonly FakeBackupStore _store = new() { RecoveryKey = SampleBackup.Key };
    private readonly MemoryFolder _folder = new();
    private readonly FakeTimeProvider _time = new(Samples.Now);
    private readonly BackupVault _vault;

    public BackupFileTests() => _vault = SampleBackup.Vault(_store, _folder, time: _time);

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Save_SnapshotLargerThanEveryBuffer_IsReadBackAndIsNotReadableWithoutTheKey()
    {
        var snapshot = new byte[20 << 20];
        new Random(1).NextBytes(snapshot);
        var backup = await _vault.SaveAsync(SampleBackup.Archive(), snapshot);
        using var read = new MemoryStream();

        var archive = await _vault.ReadArchiveAsync(backup.Id, (content, _) => content.CopyToAsync(read, Stop), Stop);

        Assert.True(snapshot.AsSpan().SequenceEqual(read.ToArray()));
        Assert.Equal(Samples.Spec().Members, archive.Manifest.Spec.Members);
        Assert.Equal(SampleBackup.Files(), archive.Files);
        Assert.Equal(_folder.Files[backup.FileName].Length, backup.Size);
        Assert.Equal(-1, _folder.Files[backup.FileName].AsSpan().IndexOf(snapshot.AsSpan(1000, 16)));
    }

    [Fact]
    public async Task Manual_ItsCommands_OpenTheFileWithoutAPanel()
    {
        Tool.Require("gpg");
        var backup = await _vault.SaveAsync(SampleBackup.Archive());
        using var folder = new TempFolder();
        await File.WriteAllBytesAsync(folder["backup.tar.gz.gpg"], _folder.Files[backup.FileName], Stop);
        folder.Write("recovery-key.txt", SampleBackup.Key + "\n");
        var commands = Regex.Match(
            await File.ReadAllTextAsync(Manual(), Stop),
            "## Without a panel.*?```sh\n(.*?)```",
            RegexOptions.Singleline
        );

        var script = $"cd {folder.Path}; export GNUPGHOME=$PWD; trap 'gpgconf --kill all' EXIT\n{commands.Groups[1].Value}";
        var result = await Tool.RunAsync("bash", "-eo", "pipefail", "-c", script);

        Assert.True(result.ExitCode == 0, result.Error);
        Assert.Equal("the snapshot", folder.Read("backup/etcd.db"));
        Assert.Contains("PRIVATE KEY", folder.Read("backup/master/etc/kubernetes/pki/ca.key"), StringComparison.Ordinal);
        Assert.Contains("\"nodeName\": \"h4\"", folder.Read("backup/backup.json"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Read_AnyByteFlippedOrCutOff_IsRefused()
    {
        var backup = await _vault.SaveAsync(SampleBackup.Archive(files: []));
        var (whole, random) = (_folder.Files[backup.FileName], new Random(2));
        List<string> accepted = [];

        // The header is not encrypted, and the check of the integrity is at the end.
        foreach (var at in Enumerable.Range(0, whole.Length).Where(i => i < 50 || i > whole.Length - 40 || i % 23 == 0))
        {
            byte[] flipped = [.. whole];
            flipped[at] ^= (byte)random.Next(1, 256);
            foreach (var (what, damaged) in new[] { ("flipped", flipped), ("cut", whole[..at]) })
            {
                _folder.Files[backup.FileName] = damaged;
                var error = await Record.ExceptionAsync(() => _vault.ReadArchiveAsync(backup.Id, null, Stop));
                accepted.AddRange(error is ConflictException ? [] : [$"{what} at {at}: {error}"]);
            }
        }

        Assert.Empty(accepted);
    }

    [Fact]
    public async Task Read_WrongKeyOrAnotherBackupsFile_SaysWhich()
    {
        var (backup, other) = (await _vault.SaveAsync(SampleBackup.Archive()), await _vault.SaveAsync(SampleBackup.Archive()));
        _folder.Files[other.FileName] = _folder.Files[backup.FileName];
        _store.Backups[backup.Id] = (backup, RecoveryKey.Create());

        Assert.Matches("does not open|is damaged", (await RefusalAsync(backup)).Message);
        Assert.Equal("Backup.FileReplaced", (await RefusalAsync(other)).Reason.Code);
    }

    [Fact]
    public async Task Read_FormatOfALaterVersion_AsksForAnUpdate()
    {
        var archive = SampleBackup.Archive();
        var backup = await _vault.SaveAsync(
            archive with
            {
                Manifest = archive.Manifest with { Format = BackupManifest.CurrentFormat + 1 },
            }
        );

        Assert.Equal("Backup.FormatNewer", (await RefusalAsync(backup)).Reason.Code);
    }

    [Fact]
    public async Task Save_ContentFailsHalfway_KeepsItsErrorAndLeavesNoFile()
    {
        var backup = new Backup(Guid.NewGuid(), Samples.ClusterId, "blue", BackupOrigin.Requested);

        await Assert.ThrowsAsync<TimeoutException>(() =>
            _vault.SaveAsync(
                backup,
                "tar",
                to =>
                {
                    to.Write(new byte[100_000]);
                    throw new TimeoutException();
                },
                Stop
            )
        );

        Assert.Empty(_folder.Files);
        Assert.Null(await _vault.FindAsync(backup.Id, Stop));
    }

    [Fact]
    public async Task Save_TargetHangs_FailsWithItsNameAfterThePatience()
    {
        var asked = new TaskCompletionSource();
        _folder.OnChange = () =>
        {
            asked.SetResult();
            return new TaskCompletionSource().Task;
        };
        var saving = _vault.SaveAsync(SampleBackup.Archive());
        await asked.Task;

        _time.Advance(TimeLimitedFolder.Patience);

        Assert.Matches(
            "^The target disk .* no progress for 2 minutes",
            (await Assert.ThrowsAsync<ConflictException>(() => saving)).Message
        );
    }

    [Fact]
    public void RecoveryKey_AsPeopleTypeIt_IsTheSameKey()
    {
        var random = new Random(3);
        for (var i = 0; i < 200; i++)
        {
            var key = RecoveryKey.Create();
            var typed = string.Concat(
                key.Select(c =>
                    random.Next(2) == 0
                        ? c
                        : c switch
                        {
                            '-' => ' ',
                            '0' => 'O',
                            '1' => 'l',
                            _ => char.ToLowerInvariant(c),
                        }
                )
            );

            Assert.Equal(key, RecoveryKey.Read($" {typed}\r\n"));
            Assert.Null(RecoveryKey.Read(key[1..]));
        }
    }

    private static string Manual([CallerFilePath] string here = "") => Path.GetFullPath(Path.Combine(here, "../../../../docs/backups.md"));

    private Task<ConflictException> RefusalAsync(Backup backup) =>
        Assert.ThrowsAsync<ConflictException>(() => _vault.ReadArchiveAsync(backup.Id, null, Stop));
}

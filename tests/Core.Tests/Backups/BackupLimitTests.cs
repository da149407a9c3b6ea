using ClusterPanel.Core.Backups;

namespace ClusterPanel.Core.Tests.Backups;

public sealed class BackupLimitTests
{
    [Fact]
    public Task Read_PastALimit_IsRefusedWithIt() => Capped.RunAsync(this, async () =>
        {
            const string OfFiles = "limit of 10000 files or 32 MiB";
            var manifest = Bombs.Entry("backup.json", SampleManifest());
            await RefusedAsync(OfFiles, Bombs.Entries(10_001));
            await RefusedAsync(OfFiles, Bombs.LongNames(400));
            await RefusedAsync("is damaged", Bombs.Zeros("././@LongLink", 64, 'L'));
            await RefusedAsync(OfFiles, Bombs.Zeros("master/large", 64));
            await RefusedAsync(OfFiles, [manifest, Bombs.Entry("etcd.db", "the snapshot"), .. Bombs.Zeros("after", 64)]);
            await RefusedAsync("limit of 64 GiB", [manifest, HugeSnapshot()]);
        });

    // Twelve octal digits end just below 64 GiB, so it has the length in an attribute.
    private static byte[] HugeSnapshot()
    {
        var header = Bombs.Header("etcd.db", 0);
        "ustar\000"u8.CopyTo(header.AsSpan(257));
        Bombs.SetChecksum(header);
        return [.. Bombs.Entry("attributes", "21 size=100000000000\n", 'x'), .. header];
    }

    private static string SampleManifest()
    {
        using var tar = new MemoryStream();
        SampleBackup.Archive().Write(tar, new MemoryStream([1]));
        tar.Position = 0;
        using var reader = new System.Formats.Tar.TarReader(tar);
        using var text = new StreamReader(reader.GetNextEntry()!.DataStream!);
        return text.ReadToEnd();
    }

    private static async Task RefusedAsync(string limit, IEnumerable<byte[]> blocks)
    {
        using var file = new MemoryStream();
        await BackupCipher.EncryptAsync(file, SampleBackup.Key, async content =>
        {
            foreach (var block in blocks)
            {
                await content.WriteAsync(block);
            }
        });
        using var stored = new MemoryStream(file.ToArray());

        var refusal = await Assert.ThrowsAsync<ConflictException>(() =>
            BackupCipher.DecryptAsync(stored, SampleBackup.Key, "file", content => BackupArchive.ReadAsync(content, "file", null))
        );

        Assert.Contains(limit, refusal.Message, StringComparison.Ordinal);
    }
}

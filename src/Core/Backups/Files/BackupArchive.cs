using System.Formats.Tar;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Core.Backups;

/// <summary>The tar archive in a cluster's backup, without its last and only large file, the snapshot.</summary>
/// <param name="Manifest">The first file.</param>
/// <param name="Files">The others by name: <c>secrets/ID</c> for the settings, and <c>master/PATH</c> from the master.</param>
internal sealed record BackupArchive(BackupManifest Manifest, IReadOnlyDictionary<string, byte[]> Files)
{
    public const string Extension = "tar";

    private const string ManifestName = "backup.json";
    private const string SnapshotName = "etcd.db";
    private const int MaxBytes = ArchiveLimits.BackupFilesMiB << 20;

    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web)
    {
        Converters = { new JsonStringEnumConverter() },
        IgnoreReadOnlyProperties = true,
        WriteIndented = true,
    };

    public MasterInBackup Master => new(Files);

    public static string NameOf(ClusterSecret secret) => $"secrets/{secret.Id}";

    public static string NameOnMaster(string path) => $"master/{path.TrimStart('/')}";

    /// <summary>The text of a file of the master, or null.</summary>
    public string? OnMaster(string path) => Files.TryGetValue(NameOnMaster(path), out var bytes) ? Encoding.UTF8.GetString(bytes) : null;

    /// <summary>A spec whose secrets have their content, for a panel that has not stored them.</summary>
    public ClusterSpec WithSecrets(ClusterSpec spec) =>
        spec with
        {
            EncryptionKey = Opened(spec.EncryptionKey),
            Files = spec.Files?.Select(f => f with { Content = Opened(f.Content)! }).ToList(),
            Registries = spec.Registries?.Select(r => r with { Password = Opened(r.Password) }).ToList(),
            ImageProxy = spec.ImageProxy is { } proxy ? proxy with { Password = Opened(proxy.Password) } : null,
        };

    /// <param name="to">Receives the archive.</param>
    /// <param name="snapshot">The snapshot, which knows its length.</param>
    public void Write(Stream to, Stream snapshot)
    {
        using var tar = new TarWriter(to, TarEntryFormat.Pax, leaveOpen: true);
        Add(ManifestName, new MemoryStream(JsonSerializer.SerializeToUtf8Bytes(Manifest, Json)));
        foreach (var (name, content) in Files)
        {
            Add(name, new MemoryStream(content));
        }

        Add(SnapshotName, snapshot);

        void Add(string name, Stream content) =>
            tar.WriteEntry(
                new PaxTarEntry(TarEntryType.RegularFile, name)
                {
                    Mode = UnixFileMode.UserRead | UnixFileMode.UserWrite,
                    ModificationTime = Manifest.TakenAt,
                    DataStream = content,
                }
            );
    }

    /// <param name="name">What errors call it.</param>
    /// <param name="snapshot">Gets the snapshot and its length, if it is needed.</param>
    /// <exception cref="ConflictException">It is not a cluster's backup, or one of a later version.</exception>
    public static async Task<BackupArchive> ReadAsync(Stream from, string name, Func<Stream, long, Task>? snapshot)
    {
        // Names and headers count too, because each name can have a MiB, and stays in memory.
        long allowed = MaxBytes;
        using var limited = new ReadingStream(ReadWithinLimitAsync);
        using var tar = new TarReader(limited, leaveOpen: true);
        var (archive, last) = BackupCipher.Checked(name, () => ReadHead(tar, name));
        if (last.Length > (long)ArchiveLimits.UnpackedGiB << 30)
        {
            throw new ConflictException(BackupMessages.SnapshotTooLarge(name, ArchiveLimits.UnpackedGiB));
        }

        allowed = last.Length + MaxBytes;
        await (snapshot?.Invoke(last.DataStream!, last.Length) ?? Task.CompletedTask);
        await limited.CopyToAsync(Stream.Null);
        return archive;

        async ValueTask<int> ReadWithinLimitAsync(Memory<byte> buffer, CancellationToken cancellationToken)
        {
            var count = await from.ReadAsync(buffer[..Math.Min(buffer.Length, MaxBytes)], cancellationToken);
            allowed -= count;
            return allowed < 0 ? throw TooLarge(name) : count;
        }
    }

    private static ConflictException TooLarge(string name) =>
        new(BackupMessages.FilesTooLarge(name, ArchiveLimits.BackupEntries, ArchiveLimits.BackupFilesMiB));

    private static (BackupArchive, TarEntry Snapshot) ReadHead(TarReader tar, string name)
    {
        Dictionary<string, byte[]> files = [];
        var total = 0L;
        for (var entries = 1; tar.GetNextEntry() is { } entry; entries++)
        {
            if (entry is { Name: SnapshotName, Length: > 0 } && files.Remove(ManifestName, out var json))
            {
                return JsonSerializer.Deserialize<JsonElement>(json).GetProperty("format").GetInt32() > BackupManifest.CurrentFormat
                    ? throw new ConflictException(BackupMessages.FormatNewer(name))
                    : (new(JsonSerializer.Deserialize<BackupManifest>(json, Json)!, files), entry);
            }

            total += entry.Length;
            if (total > MaxBytes || entries > ArchiveLimits.BackupEntries)
            {
                throw TooLarge(name);
            }

            files[entry.Name] = new byte[entry.Length];
            entry.DataStream?.ReadExactly(files[entry.Name]);
        }

        throw new EndOfStreamException();
    }

    private ClusterSecret? Opened(ClusterSecret? secret) =>
        secret is null ? null : secret with { Content = Files.GetValueOrDefault(NameOf(secret)) };
}

using System.Security.Cryptography;
using System.Text;
using Microsoft.Extensions.Options;

namespace ClusterPanel.Infrastructure.Secrets;

/// <summary>
/// The keys that backups need after the database is lost: recovery keys, and earlier master keys. Each is a file in the data directory,
/// encrypted with the master key. No file is ever deleted, because its backups can be anywhere.
/// </summary>
internal sealed class WrappedKeys(MasterKeyFile file, IOptions<PanelOptions> options)
{
    private const string Recovery = "recovery-key";
    private const string Master = "master-key";
    private const string Extension = ".wrapped";

    public bool Exist => Files("*").Any();

    /// <summary>The recovery keys that the master key opens.</summary>
    /// <exception cref="StartRefusedException">The master key cannot be read.</exception>
    public IReadOnlyList<string> ReadRecoveryKeys() =>
        Exist ? [.. Open(Recovery, WithEarlier(file.Read())).Select(Encoding.ASCII.GetString)] : [];

    /// <summary>These master keys, followed by all that they have replaced.</summary>
    public List<MasterKey> WithEarlier(IEnumerable<MasterKey> keys)
    {
        // A panel that still has an earlier key file wraps with that key.
        List<MasterKey> known = [.. keys];
        while (Open(Master, known).Select(bytes => new MasterKey(bytes)).FirstOrDefault(k => !known.Exists(k.IsSameAs)) is { } earlier)
        {
            known.Add(earlier);
        }

        return known;
    }

    /// <exception cref="StartRefusedException">The master key cannot be read, or the file cannot be written.</exception>
    public void KeepRecoveryKey(string key) => Keep(Recovery, Encoding.ASCII.GetBytes(key), file.Read()[0]);

    /// <summary>Wraps all keys with the next master key, the other keys of its file included.</summary>
    /// <inheritdoc cref="KeepRecoveryKey" path="/exception"/>
    public void Rewrap(MasterKey next)
    {
        var known = WithEarlier(file.Read());
        foreach (var earlier in known.Where(k => !k.IsSameAs(next)))
        {
            Keep(Master, Convert.FromBase64String(earlier.ToBase64()), next);
        }

        Open(Recovery, known).ForEach(key => Keep(Recovery, key, next));
    }

    private static string Purpose(string kind) => $"ClusterPanel.{kind}.v1";

    private IEnumerable<string> Files(string kind) =>
        Directory.Exists(options.Value.EffectiveDataDirectory)
            ? Directory.EnumerateFiles(options.Value.EffectiveDataDirectory, $"{kind}-*{Extension}")
            : [];

    private List<byte[]> Open(string kind, List<MasterKey> known) =>
        [
            .. from wrapped in Files(kind).Select(File.ReadAllBytes)
            from key in known.Where(k => k.Opens(wrapped, Purpose(kind))).Take(1)
            select key.Open(wrapped, Purpose(kind)),
        ];

    private void Keep(string kind, byte[] key, MasterKey with)
    {
        var directory = options.Value.EffectiveDataDirectory;

        // For a recovery key, this is the fingerprint that lists of backups show.
        var path = Path.Combine(directory, $"{kind}-{Convert.ToHexStringLower(SHA256.HashData(key), 0, 4)}{Extension}");
        try
        {
            if (File.Exists(path) && with.Opens(File.ReadAllBytes(path), Purpose(kind)))
            {
                return;
            }

            // Several backups can write the same key at once.
            var temporary = $"{path}.{Guid.NewGuid():N}";
            PrivateFiles.CreateDirectory(directory);
            using (var stream = PrivateFiles.CreateNew(temporary))
            {
                stream.Write(with.Seal(key, Purpose(kind)));
                stream.Flush(flushToDisk: true);
            }

            if (Environment.IsPrivilegedProcess)
            {
                PrivateFiles.GiveToOwnerOf(file.FilePath, temporary);
            }

            File.Move(temporary, path, overwrite: true);
            PrivateFiles.FlushDirectory(directory);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new StartRefusedException(
                $"The panel cannot write {path} ({e.Message}): let it write there, or set another directory in Panel:DataDirectory.",
                e
            );
        }
    }
}

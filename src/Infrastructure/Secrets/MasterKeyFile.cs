using System.Security.Cryptography;
using System.Text;
using Microsoft.Extensions.Options;

namespace ClusterPanel.Infrastructure.Secrets;

/// <summary>
/// The file with the master key: 32 random bytes in base64. It is separate from the database and its backups, so that neither is of use
/// alone. During a change it contains two keys, one in each line, the new one first.
/// </summary>
internal sealed class MasterKeyFile(IOptions<PanelOptions> panel, IOptions<DatabaseOptions> database)
{
    private const string HowToMake = "(umask 077; openssl rand -base64 32 > FILE)";
    private const int MaxKeys = 2;

    public string FilePath => panel.Value.MasterKeyFile.Length > 0 ? panel.Value.MasterKeyFile : panel.Value.DefaultMasterKeyFile;

    /// <summary>Creates the file for a new SQLite database. With PostgreSQL, all panel processes need the same file.</summary>
    public void CreateIfMissing()
    {
        if (!database.Value.IsPostgres && !File.Exists(FilePath))
        {
            Write([MasterKey.New()]);
        }
    }

    /// <summary>Replaces the file atomically. The new one survives a power failure.</summary>
    /// <exception cref="StartRefusedException">The file cannot be written. It is unchanged.</exception>
    public void Write(IReadOnlyList<MasterKey> keys)
    {
        try
        {
            // Replaces the file itself, and not a link to it.
            var exists = File.Exists(FilePath);
            var path = (exists ? File.ResolveLinkTarget(FilePath, returnFinalTarget: true)?.FullName : null) ?? FilePath;
            var temporary = path + ".new";
            File.Delete(temporary);
            using (var stream = PrivateFiles.CreateNew(temporary))
            {
                stream.Write(Encoding.ASCII.GetBytes(string.Concat(keys.Select(k => k.ToBase64() + "\n"))));
                stream.Flush(flushToDisk: true);
            }

            if (exists)
            {
                PrivateFiles.GiveToOwnerOf(path, temporary);
            }

            File.Move(temporary, path, overwrite: true);
            PrivateFiles.FlushDirectory(Path.GetDirectoryName(path)!);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new StartRefusedException(
                $"The panel cannot write its master key to {FilePath} ({e.Message}): "
                    + "change the permissions, or set another file in Panel:MasterKeyFile.",
                e
            );
        }
    }

    /// <summary>The key, or the new and the old one.</summary>
    /// <exception cref="StartRefusedException">The file is missing or invalid, or other users can access it.</exception>
    public IReadOnlyList<MasterKey> Read()
    {
        if (database.Value.IsPostgres && panel.Value.MasterKeyFile.Length == 0)
        {
            throw new StartRefusedException(
                "With PostgreSQL the setting Panel:MasterKeyFile must name the file with the master key; "
                    + $"create one with {HowToMake} and use the same file for all panel processes."
            );
        }

        try
        {
            using var stream = new FileStream(FilePath, FileMode.Open, FileAccess.Read, FileShare.Read);
            if (
                !OperatingSystem.IsWindows()
                && (File.GetUnixFileMode(stream.SafeFileHandle) & ~(UnixFileMode.UserRead | UnixFileMode.UserWrite)) != 0
            )
            {
                throw new StartRefusedException(
                    $"The master key file {FilePath} is accessible to other users: "
                        + $"run \"chmod 600 {FilePath}\", and create a new key if others may have read it."
                );
            }

            using var reader = new StreamReader(stream, Encoding.ASCII);
            var text = new char[256];
            var length = reader.ReadBlock(text);
            return Parse(new string(text, 0, length));
        }
        catch (Exception e) when (e is FileNotFoundException or DirectoryNotFoundException)
        {
            throw new StartRefusedException(
                database.Value.IsPostgres
                    ? $"The master key file {FilePath} (Panel:MasterKeyFile) is missing: "
                        + $"restore it, or create one with {HowToMake} for a new panel."
                    : $"The master key file {FilePath} is missing: "
                        + "restore it, because the secrets in the database cannot be read without it.",
                e
            );
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new StartRefusedException($"The master key file {FilePath} cannot be read: {e.Message}", e);
        }
    }

    private List<MasterKey> Parse(string text)
    {
        var keys = new List<MasterKey>();
        foreach (var line in text.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries))
        {
            var key = new byte[line.Length];
            if (!Convert.TryFromBase64String(line, key, out var bytes) || bytes != MasterKey.Length)
            {
                throw NoKey();
            }

            keys.Add(new MasterKey(key.AsSpan(0, bytes)));
            CryptographicOperations.ZeroMemory(key);
        }

        return keys.Count is > 0 and <= MaxKeys ? keys : throw NoKey();

        StartRefusedException NoKey() =>
            new(
                $"The master key file {FilePath} does not contain 32 bytes in base64: "
                    + $"restore it from your copy (to create a new one: {HowToMake})."
            );
    }
}

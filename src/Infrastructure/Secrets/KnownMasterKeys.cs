using System.Security.Cryptography;

namespace ClusterPanel.Infrastructure.Secrets;

/// <summary>
/// All master keys that this process has read. If none of them decrypts a text, it reads the file again, so a new key needs no restart.
/// Old keys are kept, because Data Protection decrypts keys long after it has read them. The keys that the file's keys have replaced
/// count too, for a restored backup.
/// </summary>
internal sealed class KnownMasterKeys(MasterKeyFile file, WrappedKeys wrapped)
{
    private readonly Lock _gate = new();
    private List<MasterKey> _known = [];

    /// <summary>The first key of the file when it was last read.</summary>
    /// <exception cref="StartRefusedException">The file cannot be read.</exception>
    public MasterKey Any
    {
        get
        {
            lock (_gate)
            {
                if (_known.Count == 0)
                {
                    ReadFile();
                }

                return _known[0];
            }
        }
    }

    /// <summary>Returns the key that decrypts the data.</summary>
    /// <exception cref="CryptographicException">No key decrypts it, or it is damaged.</exception>
    /// <exception cref="StartRefusedException">No known key decrypts it, and the file cannot be read.</exception>
    public MasterKey WhichOpens(byte[] encrypted, string purpose)
    {
        lock (_gate)
        {
            if (_known.Find(k => k.Opens(encrypted, purpose)) is { } key)
            {
                return key;
            }

            ReadFile();
            return _known.Find(k => k.Opens(encrypted, purpose))
                ?? throw new CryptographicException($"The data is damaged, or its master key is not in {file.FilePath}.");
        }
    }

    private void ReadFile()
    {
        var read = wrapped.WithEarlier(file.Read());
        _known = [.. read, .. _known.Where(k => !read.Exists(k.IsSameAs))];
    }
}

using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;
using ClusterPanel.Core;
using ClusterPanel.Core.Hosts;
using Renci.SshNet;
using Renci.SshNet.Common;
using Renci.SshNet.Security;

namespace ClusterPanel.Infrastructure.Ssh;

/// <inheritdoc/>
internal sealed class PrivateKeys : IPrivateKeys
{
    /// <summary>Opens a stored key, whatever its line ends are.</summary>
    public static PrivateKeyFile Open(string privateKey, string? passphrase)
    {
        var text = privateKey.ReplaceLineEndings("\n").Trim() + "\n";
        using var stream = new MemoryStream(Encoding.UTF8.GetBytes(text));
        return string.IsNullOrEmpty(passphrase) ? new PrivateKeyFile(stream) : new PrivateKeyFile(stream, passphrase);
    }

    public FieldError? Check(string privateKey, string? passphrase)
    {
        try
        {
            using var key = Open(privateKey, passphrase);
            return null;
        }
        catch (SshPassPhraseNullOrEmptyException)
        {
            return new("passphrase", SshMessages.PassphraseMissing);
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            var isUnsupported = e is NotSupportedException || e.Message.Contains("not supported", StringComparison.Ordinal);
            if (isUnsupported && e.Message.Contains("cipher", StringComparison.OrdinalIgnoreCase))
            {
                return new("privateKey", SshMessages.KeyEncryptionUnsupported);
            }

            // The library's errors for a wrong passphrase and a damaged file differ with each format and cipher.
            if (NeedsPassphrase(privateKey))
            {
                return new("passphrase", string.IsNullOrEmpty(passphrase) ? SshMessages.PassphraseMissing : SshMessages.PassphraseWrong);
            }

            return isUnsupported ? new("privateKey", SshMessages.KeyKindUnsupported) : new("privateKey", SshMessages.KeyDamaged);
        }
    }

    // https://github.com/openssh/openssh-portable/blob/master/PROTOCOL.key
    public string Create()
    {
        var seed = RandomNumberGenerator.GetBytes(32);
        using var key = new ED25519Key(seed);
        var check = RandomNumberGenerator.GetBytes(4);
        byte[] publicHalf = [.. Field("ssh-ed25519"u8), .. Field(key.PublicKey)];
        byte[] privateHalf = [.. check, .. check, .. publicHalf, .. Field([.. seed, .. key.PublicKey]), .. Field("clusterpanel"u8)];

        // The bytes 1, 2, 3 and so on, up to a multiple of 8.
        byte[] padding = [.. Enumerable.Range(1, -privateHalf.Length & 7).Select(i => (byte)i)];
        byte[] file =
        [
            .. "openssh-key-v1\0"u8,
            .. Field("none"u8),
            .. Field("none"u8),
            .. Field([]),
            .. Number(1),
            .. Field(publicHalf),
            .. Field([.. privateHalf, .. padding]),
        ];
        return PemEncoding.WriteString("OPENSSH PRIVATE KEY", file) + "\n";
    }

    public SshPublicKey PublicHalf(string privateKey, string? passphrase, string comment)
    {
        using var key = Open(privateKey, passphrase);
        var blob = key.HostKeyAlgorithms.First().Data;
        var (type, fingerprint) = HostKey.Read(blob);
        return new SshPublicKey($"{type} {Convert.ToBase64String(blob)} {comment}", fingerprint);
    }

    private static bool NeedsPassphrase(string privateKey)
    {
        if (privateKey.StartsWith("-----BEGIN ENCRYPTED PRIVATE KEY", StringComparison.Ordinal))
        {
            return true;
        }

        try
        {
            using var key = Open(privateKey, null);
            return false;
        }
        catch (SshPassPhraseNullOrEmptyException)
        {
            return true;
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            return false;
        }
    }

    private static byte[] Field(ReadOnlySpan<byte> value) => [.. Number(value.Length), .. value];

    private static byte[] Number(int value)
    {
        var bytes = new byte[sizeof(int)];
        BinaryPrimitives.WriteInt32BigEndian(bytes, value);
        return bytes;
    }
}

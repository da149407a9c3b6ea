using System.Buffers;
using System.IO.Compression;
using System.IO.Pipelines;
using Org.BouncyCastle.Bcpg;
using Org.BouncyCastle.Bcpg.OpenPgp;
using Org.BouncyCastle.Security;

namespace ClusterPanel.Core.Backups;

/// <summary>What <c>gzip | gpg --symmetric</c> writes: an OpenPGP message with AES-256 and a check of its integrity (RFC 4880).</summary>
public static class BackupCipher
{
    private const int PacketSize = 1 << 16;
    private const int HeaderSize = 64;

    internal static async Task EncryptAsync(Stream file, string key, Func<Stream, Task> write)
    {
        var generator = new PgpEncryptedDataGenerator(SymmetricKeyAlgorithmTag.Aes256, withIntegrityPacket: true, new SecureRandom());
        generator.AddMethodUtf8(key.ToCharArray(), HashAlgorithmTag.Sha256);
        using var encrypted = generator.Open(file, new byte[PacketSize]);
        using var literal = new PgpLiteralDataGenerator().Open(
            encrypted,
            PgpLiteralData.Binary,
            "",
            DateTime.UnixEpoch,
            new byte[PacketSize]
        );

        // The library's own compression is several times slower.
        using var compressed = new GZipStream(literal, CompressionLevel.Fastest, leaveOpen: true);
        await write(compressed);
    }

    /// <summary>Reads the file to its end, because the check of its integrity is there.</summary>
    /// <exception cref="ConflictException">The key is wrong, or the file is damaged.</exception>
    public static Task<T> DecryptAsync<T>(Stream file, string key, string name, Func<Stream, Task<T>> read) =>
        // The library blocks.
        Task.Run(async () =>
        {
            var reader = PipeReader.Create(file, new(bufferSize: PacketSize, leaveOpen: true));
            var start = (await reader.ReadAtLeastAsync(HeaderSize)).Buffer;
            var header = start.ToArray();
            reader.AdvanceTo(start.Start);
            using var whole = reader.AsStream();
            var message = Checked(name, () => HasKnownVersion(header) ? Message(whole) : throw new InvalidDataException());
            var literal = Checked(name, () => (PgpLiteralData)Next(message.GetDataStreamUtf8(key.ToCharArray()))).GetInputStream();
            using var unpacked = new GZipStream(literal, CompressionMode.Decompress, leaveOpen: true);
            using var content = new ReadingStream((buffer, _) => new(Checked(name, () => unpacked.Read(buffer.Span))));
            var result = await read(content);
            content.CopyTo(Stream.Null);
            return Checked(name, () => IsIntact(literal, message)) ? result : throw new ConflictException(BackupMessages.FileDamaged(name));
        });

    /// <summary>Parsers throw all kinds of exceptions for damaged input.</summary>
    internal static T Checked<T>(string name, Func<T> parse)
    {
        try
        {
            return parse();
        }
        catch (PgpException e) when (e.InnerException is ConflictException or OperationCanceledException)
        {
            throw e.InnerException;
        }
        catch (Exception e) when (e is not (ConflictException or OperationCanceledException))
        {
            throw new ConflictException(
                e is PgpDataValidationException ? BackupMessages.KeyWrong(name) : BackupMessages.FileDamaged(name),
                e
            );
        }
    }

    // The library ignores the version, which the check of the integrity does not cover. Gpg does not. With Argon2, the file would choose
    // how much memory its key takes.
    private static bool HasKnownVersion(byte[] header)
    {
        using var packets = new BcpgInputStream(new MemoryStream(header));
        return packets.ReadPacket() is SymmetricKeyEncSessionPacket { S2k.Type: <= S2k.SaltedAndIterated }
            && packets.ReadPacket() is SymmetricEncIntegrityPacket { Version: SymmetricEncIntegrityPacket.Version1 };
    }

    private static PgpPbeEncryptedData Message(Stream file) =>
        ((PgpEncryptedDataList)Next(file))[0] is PgpPbeEncryptedData data && data.IsIntegrityProtected()
            ? data
            : throw new InvalidDataException();

    private static PgpObject Next(Stream stream) => new PgpObjectFactory(stream).NextPgpObject() ?? throw new EndOfStreamException();

    private static bool IsIntact(Stream literal, PgpPbeEncryptedData message)
    {
        literal.CopyTo(Stream.Null);
        return message.Verify();
    }
}

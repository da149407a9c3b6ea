using System.Buffers.Binary;
using System.IO.Compression;
using ClusterPanel.Core;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Infrastructure.Packages;

/// <summary>
/// Unpacks gzip. It detects what <see cref="GZipStream"/> does not: a file that is cut off where its content could end, and a small
/// file that unpacks to a huge one.
/// </summary>
internal sealed class GzipContent : ReadStream
{
    /// <summary>The length of one read when content is copied or skipped.</summary>
    public const int BufferSize = 1024 * 1024;

    /// <summary>Total length up to which files cannot fill a disk, because deflate needs at least 2 bits for 258 bytes.</summary>
    public const long AlwaysSafe = AlwaysAllowed / 1032;

    private const long AlwaysAllowed = (long)ArchiveLimits.AlwaysAllowedMiB << 20;
    private const long MaxLength = (long)ArchiveLimits.UnpackedGiB << 30;

    private readonly Message _name;
    private readonly CancellationToken _cancellationToken;
    private readonly Tail _packed;
    private readonly GZipStream _gzip;

    /// <summary>Reads <paramref name="packed"/>. Error messages use <paramref name="name"/> as the subject of a sentence.</summary>
    public GzipContent(Stream packed, Message name, CancellationToken cancellationToken)
    {
        _name = name;
        _cancellationToken = cancellationToken;
        _packed = new Tail(packed);
        _gzip = new GZipStream(_packed, CompressionMode.Decompress, leaveOpen: true);
    }

    /// <summary>Bytes unpacked so far.</summary>
    public long Count { get; private set; }

    /// <summary>Compressed bytes read so far.</summary>
    public long PackedCount => _packed.Count;

    /// <summary>True if the content is much larger than any real package's, for its compressed size.</summary>
    public static bool IsBomb(long unpacked, long packed) =>
        unpacked > MaxLength || (unpacked > AlwaysAllowed && unpacked / ArchiveLimits.Ratio > packed);

    public override int Read(Span<byte> buffer)
    {
        _cancellationToken.ThrowIfCancellationRequested();
        var count = _gzip.Read(buffer);
        Count += count;
        return IsBomb(Count, _packed.Count)
            ? throw new PackageProblemException(
                PackageFileMessages.UnpacksTooLarge(_name, Count / 1048576, (_packed.Count + 1048575) / 1048576)
            )
            : count;
    }

    /// <summary>Reads the rest and checks that nothing is missing: the last bytes contain the content's length (RFC 1952).</summary>
    public void Finish()
    {
        CopyTo(Null, BufferSize);
        _packed.CopyTo(Null, BufferSize);
        if ((uint)Count != _packed.Last)
        {
            throw new PackageProblemException(PackageFileMessages.GzipIncomplete(_name));
        }
    }

    protected override void Dispose(bool disposing)
    {
        if (disposing)
        {
            _gzip.Dispose();
            _packed.Dispose();
        }

        base.Dispose(disposing);
    }

    /// <summary>Counts bytes and keeps the last four.</summary>
    private sealed class Tail(Stream inner) : ReadStream
    {
        private readonly byte[] _last = new byte[4];

        public long Count { get; private set; }

        public uint Last => BinaryPrimitives.ReadUInt32LittleEndian(_last);

        public override int Read(Span<byte> buffer)
        {
            var count = inner.Read(buffer);
            Count += count;
            var end = buffer[..count][^Math.Min(count, 4)..];
            _last.AsSpan(end.Length).CopyTo(_last);
            end.CopyTo(_last.AsSpan(4 - end.Length));
            return count;
        }
    }
}

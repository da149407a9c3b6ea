using System.Formats.Tar;
using System.IO.Compression;

namespace ClusterPanel.Core.Hosts;

/// <summary>Reads archives from hosts within limits, whatever sizes they claim.</summary>
internal static class HostArchive
{
    /// <summary>The maximum unpacked size. A host's record has copies of small files, and lists of the files in some folders.</summary>
    public const int MaxBytes = 64 * 1024 * 1024;

    private const int MaxEntries = 100_000,
        BlockSize = 512;

    // gzip compresses lists of paths to a thirtieth, but zeros to a thousandth.
    private const int MaxRatio = 200,
        SizeWithoutRatio = 1024 * 1024;

    /// <summary>Decompresses gzip.</summary>
    /// <exception cref="InvalidDataException">The data is not gzip, or too large. The message has no subject and no full stop.</exception>
    public static byte[] Unpack(ReadOnlyMemory<byte> packed)
    {
        var limit = Math.Min(MaxBytes, SizeWithoutRatio + (long)MaxRatio * packed.Length);
        using var input = new GZipStream(new MemoryStream(packed.ToArray()), CompressionMode.Decompress);
        using var output = new MemoryStream();
        var buffer = new byte[BlockSize * 128];
        while (input.Read(buffer) is > 0 and var read)
        {
            if (output.Length + read > limit)
            {
                throw new InvalidDataException(HostsMessages.ArchiveTooLarge.English);
            }

            output.Write(buffer, 0, read);
        }

        return output.ToArray();
    }

    /// <summary>The entries with their content, in order.</summary>
    /// <param name="tar">The uncompressed archive.</param>
    /// <exception cref="InvalidDataException">The data is not an archive, or has too many entries.</exception>
    public static IReadOnlyList<(TarEntry Entry, byte[] Data)> Read(ReadOnlyMemory<byte> tar)
    {
        CheckSizes(tar.Span);
        var entries = new List<(TarEntry, byte[])>();
        try
        {
            using var reader = new TarReader(new MemoryStream(tar.ToArray()));
            while (reader.GetNextEntry() is { } entry)
            {
                using var data = new MemoryStream();
                entry.DataStream?.CopyTo(data);
                entries.Add((entry, data.ToArray()));
            }
        }
        catch (Exception e)
            when (e
                    is IOException
                        or FormatException
                        or ArgumentException
                        or OverflowException
                        or NotSupportedException
                        or InvalidOperationException
            )
        {
            throw new InvalidDataException(HostsMessages.ArchiveIncomplete.English, e);
        }

        return entries;
    }

    // TarReader allocates the size that an entry claims before it checks how much data there is.
    private static void CheckSizes(ReadOnlySpan<byte> tar)
    {
        var (offset, entries) = (0L, 0);
        while (offset + BlockSize <= tar.Length && tar.Slice((int)offset, BlockSize) is var header && header.ContainsAnyExcept((byte)0))
        {
            var size = SizeOf(header);
            var type = (char)header[156];
            var available = tar.Length - offset - BlockSize;
            if (
                size > available
                || (size > 0 && type is >= '1' and <= '6')
                || (type is 'x' or 'g' && tar.Slice((int)offset + BlockSize, (int)size).IndexOf(" size="u8) >= 0)
            )
            {
                throw new InvalidDataException(HostsMessages.ArchiveSizeWrong.English);
            }

            if (++entries > MaxEntries)
            {
                throw new InvalidDataException(HostsMessages.ArchiveHasTooManyEntries.English);
            }

            offset += BlockSize + (size + BlockSize - 1) / BlockSize * BlockSize;
        }
    }

    private static long SizeOf(ReadOnlySpan<byte> header)
    {
        var size = 0L;
        foreach (var digit in header.Slice(124, 12))
        {
            // TarReader ignores what follows a NUL. With another size here, it would read entries that were not checked.
            if (digit == 0)
            {
                break;
            }

            size = digit switch
            {
                >= (byte)'0' and <= (byte)'7' => size * 8 + digit - '0',
                (byte)' ' => size,
                _ => throw new InvalidDataException(HostsMessages.ArchiveSizeWrong.English),
            };
        }

        return size;
    }
}

using System.Text;
using ClusterPanel.Core;

namespace ClusterPanel.Infrastructure.Packages;

/// <summary>Checks that a package is compressed with gzip, because hosts unpack it with <c>tar -xzf</c>.</summary>
internal static class ArchiveFormat
{
    private const int HeaderLength = 512;

    /// <summary>Reads the first bytes, then returns to the beginning.</summary>
    /// <exception cref="PackageProblemException">The file has another format. The message names it and how to convert it.</exception>
    public static void Check(FileStream file)
    {
        Span<byte> bytes = stackalloc byte[HeaderLength];
        bytes = bytes[..file.ReadAtLeast(bytes, HeaderLength, throwOnEndOfStream: false)];
        file.Seek(0, SeekOrigin.Begin);
        if (bytes.StartsWith((ReadOnlySpan<byte>)[0x1f, 0x8b]))
        {
            return;
        }

        throw new PackageProblemException(
            bytes switch
            {
                _ when bytes.StartsWith((ReadOnlySpan<byte>)[0xfd, (byte)'7', (byte)'z', (byte)'X', (byte)'Z']) => Repack("xz", "xz -dc"),
                _ when bytes.StartsWith((ReadOnlySpan<byte>)[0x28, 0xb5, 0x2f, 0xfd]) => Repack("zstd", "zstd -dc"),
                _ when bytes.StartsWith("BZh"u8) => Repack("bzip2", "bzip2 -dc"),
                _ when bytes.StartsWith("PK\u0003\u0004"u8) => PackageFileMessages.ZipArchive,
                _ when bytes.Length > 262 && bytes[257..].StartsWith("ustar"u8) => PackageFileMessages.PlainTar,
                _ when Encoding.Latin1.GetString(bytes).TrimStart() is ['<' or '{', ..] => PackageFileMessages.WebPage,
                _ => PackageFileMessages.NotGzip,
            }
        );
    }

    private static Message Repack(string format, string unpack) => PackageFileMessages.OtherCompression(format, unpack);
}

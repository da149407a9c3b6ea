using System.Formats.Tar;
using System.IO.Compression;
using System.Security.Cryptography;
using ClusterPanel.Core.Packages;
using ZstdSharp;
using ZstdSharp.Unsafe;

namespace ClusterPanel.Infrastructure.Packages;

/// <summary>Writes pieces to a folder. The same entries give the same file, so that another panel can resume a transfer.</summary>
internal sealed class PieceWriter(string folder, PieceCompression compression, CancellationToken cancellationToken)
{
    // Higher levels save a few percent, in several times as long.
    private const int Level = 3;
    private const int MaxThreads = 4;

    public string Folder => folder;

    public CancellationToken CancellationToken => cancellationToken;

    /// <param name="name">Name of the piece.</param>
    /// <param name="entries">Entries of another archive, with their new names.</param>
    /// <param name="images">The images that they make up.</param>
    public PackagePiece Write(string name, IEnumerable<(string Name, TarEntry Entry)> entries, IReadOnlyList<PieceImage> images)
    {
        var path = Path.Combine(folder, compression == PieceCompression.Zstd ? $"{name}.tar.zst" : $"{name}.tar.gz");
        using var file = new FileStream(path, FileMode.CreateNew, FileAccess.ReadWrite);
        using (var compressed = Compress(file))
        using (var tar = new TarWriter(compressed, TarEntryFormat.Gnu, leaveOpen: true))
        {
            foreach (var (entryName, entry) in entries)
            {
                cancellationToken.ThrowIfCancellationRequested();
                tar.WriteEntry(Copy(entryName, entry));
            }
        }

        file.Position = 0;
        return new(name, path, file.Length, Convert.ToHexStringLower(SHA256.HashData(file)), images);
    }

    private static GnuTarEntry Copy(string name, TarEntry entry)
    {
        var isLink = entry.EntryType is TarEntryType.SymbolicLink or TarEntryType.HardLink;
        var copy = new GnuTarEntry(isLink ? entry.EntryType : TarEntryType.RegularFile, name)
        {
            Mode = entry.Mode,
            ModificationTime = entry.ModificationTime,
        };
        if (isLink)
        {
            copy.LinkName = entry.EntryType == TarEntryType.HardLink ? EntryName.Clean(entry.LinkName, name) : entry.LinkName;
        }
        else if (entry.DataStream is { } data)
        {
            data.Position = 0;
            copy.DataStream = data;
        }

        return copy;
    }

    private Stream Compress(Stream file)
    {
        if (compression == PieceCompression.Gzip)
        {
            return new GZipStream(file, new ZLibCompressionOptions { CompressionLevel = Level }, leaveOpen: true);
        }

        var zstd = new CompressionStream(file, Level, leaveOpen: true);
        zstd.SetParameter(ZSTD_cParameter.ZSTD_c_nbWorkers, Math.Min(Environment.ProcessorCount, MaxThreads));
        return zstd;
    }
}

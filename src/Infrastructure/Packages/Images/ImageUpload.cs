using System.IO.Compression;
using System.Text.RegularExpressions;
using ClusterPanel.Core;
using ClusterPanel.Core.Packages;
using ClusterPanel.Infrastructure.Packages.Sources;
using ZstdSharp;

namespace ClusterPanel.Infrastructure.Packages;

/// <summary>Checks an uploaded archive of images. It keeps no layer in memory.</summary>
internal static partial class ImageUpload
{
    private const long CheckInterval = 128L << 20;
    private static readonly string[] Architectures = ["amd64", "arm64"];

    /// <summary>The tar archive in a file. The list of images can come after their layers, so it must be able to seek.</summary>
    /// <param name="file">The file. It is the result unless it is compressed.</param>
    /// <param name="folder">A folder for a nameless copy.</param>
    /// <param name="room">Checks the space for that.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    public static FileStream Decompress(FileStream file, string folder, DiskRoom room, CancellationToken cancellationToken)
    {
        var buffer = new byte[GzipContent.BufferSize];
        file.Position = 0;
        var beginning = buffer.AsSpan(0, file.ReadAtLeast(buffer.AsSpan(0, 6), 6, throwOnEndOfStream: false));
        file.Position = 0;
        using Stream? content = beginning switch
        {
            [0x1f, 0x8b, ..] => new GZipStream(file, CompressionMode.Decompress, leaveOpen: true),
            [0x28, 0xb5, 0x2f, 0xfd, ..] => new DecompressionStream(file, leaveOpen: true),
            [0xfd, (byte)'7', (byte)'z', ..] => throw new PackageProblemException(ImageFileMessages.OtherCompression("xz")),
            [(byte)'B', (byte)'Z', (byte)'h', ..] => throw new PackageProblemException(ImageFileMessages.OtherCompression("bzip2")),
            _ => null,
        };
        if (content is null)
        {
            return file;
        }

        var copy = new FileStream(Path.Combine(folder, "archive.tar"), FileMode.CreateNew, FileAccess.ReadWrite);
        try
        {
            File.Delete(copy.Name);
            long nextCheckAt = 0;
            while (true)
            {
                var count = content.Read(buffer);
                if (count == 0)
                {
                    return copy;
                }

                cancellationToken.ThrowIfCancellationRequested();
                if (GzipContent.IsBomb(copy.Position, file.Length))
                {
                    throw new PackageProblemException(
                        PackageFileMessages.ImagesTooLarge(copy.Position >> 20, ArchiveLimits.Ratio, ArchiveLimits.UnpackedGiB)
                    );
                }

                if (copy.Position >= nextCheckAt)
                {
                    room.Check(CheckInterval, promised: 0);
                    nextCheckAt += CheckInterval;
                }

                copy.Write(buffer, 0, count);
            }
        }
        catch
        {
            copy.Dispose();
            throw;
        }
    }

    /// <summary>The full names of the images, and the architectures that can run all of them.</summary>
    /// <exception cref="PackageProblemException">A node could not import the archive.</exception>
    public static (IReadOnlyList<string> Names, IReadOnlyList<string> Architectures) Check(
        string title,
        Stream tar,
        CancellationToken cancellationToken
    )
    {
        tar.Position = 0;
        var archive = ImageArchive.Read(title, tar, () => tar.Position, _ => false, cancellationToken);
        var results = Architectures.Select(a => (Architecture: a, Result: Follow(archive, a))).ToList();
        var fitting = results.FindAll(r => r.Result is { Problem: null, Others.Count: 0 });
        if (fitting is not [(_, { Names: var names }), ..])
        {
            // What is wrong for the images' own architecture says more than that another is missing.
            var stated = results.SelectMany(r => r.Result.Others).Distinct().Order(StringComparer.Ordinal).ToList();
            throw results.Find(r => r.Result.Others.Count == 0).Result.Problem
                ?? new PackageProblemException(ImageFileMessages.Architectures(ListMessages.And(stated)));
        }

        var why =
            names.FirstOrDefault(n => !NamePattern().IsMatch(n)) is { } invalid ? ImageFileMessages.NameInvalid(InputText.Shown(invalid))
            : archive.FromDocker.Any(i => i.Names.Count == 0) && archive.FromIndex.All(i => i.Name is null)
                ? ImageFileMessages.ImageWithoutName
            : null;
        return why is null ? (names, fitting.ConvertAll(r => r.Architecture)) : throw new PackageProblemException(why);
    }

    private static (IReadOnlyList<string> Names, IReadOnlySet<string> Others, PackageProblemException? Problem) Follow(
        ImageArchive archive,
        string architecture
    )
    {
        var check = new ImageCheck(archive, architecture);
        try
        {
            return (check.Names(), check.OtherArchitectures, null);
        }
        catch (PackageProblemException e)
        {
            return ([], check.OtherArchitectures, e);
        }
    }

    // Scripts on hosts contain the names.
    [GeneratedRegex(@"^[A-Za-z0-9][\w.:/@-]{0,254}\z", RegexOptions.ECMAScript)]
    private static partial Regex NamePattern();
}

using System.Formats.Tar;
using ClusterPanel.Core;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Infrastructure.Packages;

/// <summary>Splits a package into its manifests, its programs, and its images.</summary>
internal static class PackageSplitter
{
    private const string Root = PackageLayout.Root + "/";

    /// <exception cref="ConflictException">The package's file is not the registered one.</exception>
    public static List<PackagePiece> Split(OfflinePackage package, PieceWriter writer, CancellationToken cancellationToken)
    {
        // The list of images can come after their layers, so one pass is not enough.
        var path = Path.Combine(writer.Folder, "package.tar");
        using var whole = new FileStream(path, FileMode.CreateNew, FileAccess.ReadWrite);
        File.Delete(path);
        Decompress(package, whole, cancellationToken);
        whole.Position = 0;
        using var tar = new TarReader(whole, leaveOpen: true);
        var entries = Entries(tar).Where(e => Is(e.Name, "")).ToList();
        var images = entries.Last(e => e.Name == ImageArchive.Name && e.Entry.DataStream is not null).Entry.DataStream!;
        entries.RemoveAll(e => Is(e.Name, "images/") || (IsHardLink(e.Entry) && Is(EntryName.Clean(e.Entry.LinkName, e.Name), "images/")));

        // A hard link needs its target, and hosts unpack the programs last.
        var isFile = entries.ToLookup(e => (Is(e.Name, "conf/") || Is(e.Name, "addons/")) && !IsHardLink(e.Entry));
        return
        [
            writer.Write(PackagePiece.Files, isFile[true], []),
            writer.Write(PackagePiece.Programs, isFile[false], []),
            .. ImageSplitter.Split(package.Manifest, images, writer),
        ];
    }

    /// <summary>The files and links of an archive. Their data stays readable, because its stream can seek.</summary>
    public static IEnumerable<(string Name, TarEntry Entry)> Entries(TarReader tar)
    {
        while (tar.GetNextEntry() is { } entry)
        {
            if (entry.EntryType is not (TarEntryType.Directory or TarEntryType.DirectoryList or TarEntryType.GlobalExtendedAttributes))
            {
                yield return (EntryName.Clean(entry.Name, PackageFileMessages.Itself), entry);
            }
        }
    }

    private static bool Is(string name, string inFolder) => name.StartsWith(Root + inFolder, StringComparison.Ordinal);

    private static bool IsHardLink(TarEntry entry) => entry.EntryType == TarEntryType.HardLink;

    private static void Decompress(OfflinePackage package, Stream to, CancellationToken cancellationToken)
    {
        try
        {
            using var file = File.OpenRead(package.Path);
            using var hashed = new HashingStream(file);
            using var content = new GzipContent(hashed, PackageFileMessages.Itself, cancellationToken);
            content.CopyTo(to, GzipContent.BufferSize);
            content.Finish();
            if (hashed.Sha256() != package.Sha256)
            {
                throw new ConflictException(PackageFileMessages.NotAsRegistered(package.Path));
            }
        }
        catch (Exception e)
            when (e is FileNotFoundException or DirectoryNotFoundException or UnauthorizedAccessException
                || e is PackageProblemException or InvalidDataException
            )
        {
            throw new ConflictException(PackageFileMessages.NotAsRegistered(package.Path), e);
        }
    }
}

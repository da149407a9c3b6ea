using System.Formats.Tar;
using ClusterPanel.Core;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Infrastructure.Packages;

/// <inheritdoc/>
public sealed class PackageReader(TimeProvider time) : IPackageReader
{
    public Task<OfflinePackage> ReadAsync(string path, CancellationToken cancellationToken) =>
        // Unpacking keeps a processor busy for seconds, so it runs on a thread of its own.
        Task.Factory.StartNew(
            () => Read(path, cancellationToken),
            cancellationToken,
            TaskCreationOptions.LongRunning,
            TaskScheduler.Default
        );

    internal OfflinePackage Read(string path, CancellationToken cancellationToken) => Read(path, _ => false, cancellationToken);

    private OfflinePackage Read(string path, Func<string, bool> unpacks, CancellationToken cancellationToken)
    {
        var name = Path.GetFileName(path);
        try
        {
            using var file = Open(path);
            ArchiveFormat.Check(file);
            var (length, written) = (file.Length, File.GetLastWriteTimeUtc(file.SafeFileHandle));
            using var hashed = new HashingStream(file);
            using var content = new GzipContent(hashed, PackageFileMessages.Itself, cancellationToken);
            var layout = new PackageLayout(() => content.PackedCount, unpacks, cancellationToken);
            using (var tar = new TarReader(content, leaveOpen: true))
            {
                while (tar.GetNextEntry() is { } entry)
                {
                    layout.Add(entry);
                }
            }

            content.Finish();

            // Compression that has not made the package smaller has found no repetitions in its layers either.
            if (layout.ImageArchive?.Suspicious(isCompressed: content.PackedCount < content.Count) is { Count: > 0 } layers)
            {
                return Read(path, name => unpacks(name) || layers.Contains(name), cancellationToken);
            }

            return new OfflinePackage
            {
                FileName = name,
                Path = path,
                Size = length,
                Sha256 = hashed.Sha256(),
                Manifest = PackageCheck.Judge(layout, name) with { FileTime = written },
                RegisteredAt = time.GetUtcNow(),
            };
        }
        catch (PackageProblemException e)
        {
            throw new InvalidInputException("path", PackageFileMessages.Unusable(name, e.Reason));
        }
        catch (EndOfStreamException)
        {
            throw new InvalidInputException("path", PackageFileMessages.CutOff(name));
        }
        catch (Exception e) when (PackageProblemException.IsBadContent(e))
        {
            throw new InvalidInputException("path", PackageFileMessages.Damaged(name));
        }
        catch (IOException e)
        {
            throw new InvalidInputException("path", PackageFileMessages.Unreadable(path, e.Message.TrimEnd('.')));
        }
    }

    private static FileStream Open(string path)
    {
        try
        {
            // A pipe would block the panel, and a device may have no end. Both have the length 0 and are not opened.
            var file = PackageFiles.Resolve(path);
            if (file is { Exists: true, Length: 0 })
            {
                throw new PackageProblemException(PackageFileMessages.FileEmpty);
            }

            return new FileStream(
                file.FullName,
                new FileStreamOptions
                {
                    Mode = FileMode.Open,
                    Access = FileAccess.Read,
                    Share = FileShare.Read,

                    // HashingStream reads large blocks.
                    BufferSize = 0,
                    Options = FileOptions.SequentialScan,
                }
            );
        }
        catch (Exception e) when (e is FileNotFoundException or DirectoryNotFoundException)
        {
            throw new InvalidInputException("path", PackageFileMessages.FileMissing(path, HiddenDirectories.Hint(path)));
        }
        catch (UnauthorizedAccessException)
        {
            throw new InvalidInputException(
                "path",
                Directory.Exists(path)
                    ? PackageFileMessages.IsDirectory(path)
                    : PackageFileMessages.FileForbidden(path, HiddenDirectories.Hint(path))
            );
        }
    }
}

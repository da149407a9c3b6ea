using System.Collections.Concurrent;
using System.Security.Cryptography;
using System.Text.Json;
using ClusterPanel.Core;
using ClusterPanel.Core.Packages;
using ClusterPanel.Infrastructure.Packages.Sources;
using ClusterPanel.Infrastructure.Secrets;
using Microsoft.Extensions.Options;

namespace ClusterPanel.Infrastructure.Packages;

/// <summary>Keeps the pieces in the package directory, in a folder for each package and compression.</summary>
internal sealed class PackagePieces(IOptions<PanelOptions> options, TimeProvider time) : IPackagePieces
{
    private const string Index = "index.json";
    private static readonly TimeSpan KeptUnused = TimeSpan.FromDays(30);

    private readonly string _root = Path.Combine(options.Value.EffectivePackageDirectory, ".pieces");
    private readonly ConcurrentDictionary<string, SemaphoreSlim> _turns = new();
    private readonly ConcurrentDictionary<(string Path, DateTime Written), bool> _verified = new();

    public async Task<IReadOnlyList<PackagePiece>> GetAsync(
        OfflinePackage package,
        PieceCompression compression,
        Func<Task> beforeSplit,
        CancellationToken cancellationToken
    )
    {
        var folder = FolderOf(package, compression);
        var turn = _turns.GetOrAdd(folder, _ => new(1));
        await turn.WaitAsync(cancellationToken);
        try
        {
            if (await Task.Run(() => Read(folder), cancellationToken) is { } pieces)
            {
                return pieces;
            }

            await beforeSplit();

            // The split gets its own thread, because it keeps a processor busy for seconds.
            return await Task.Factory.StartNew(
                () => Split(package, compression, folder, cancellationToken),
                cancellationToken,
                TaskCreationOptions.LongRunning,
                TaskScheduler.Default
            );
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new ConflictException(PackageFileMessages.PiecesNotWritten(_root, e.Message.TrimEnd('.')), e);
        }
        finally
        {
            turn.Release();
        }
    }

    public void Delete(OfflinePackage package)
    {
        foreach (var compression in Enum.GetValues<PieceCompression>())
        {
            Delete(FolderOf(package, compression));
        }
    }

    private static void Delete(string folder)
    {
        if (Directory.Exists(folder))
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    private string FolderOf(OfflinePackage package, PieceCompression compression) => Path.Combine(_root, $"{package.Sha256}-{compression}");

    // Null if a piece is missing or damaged.
    private List<PackagePiece>? Read(string folder)
    {
        try
        {
            var stored = JsonSerializer.Deserialize<List<PackagePiece>>(File.ReadAllBytes(Path.Combine(folder, Index))) ?? [];
            var pieces = stored.ConvertAll(p => p with { Path = Path.Combine(folder, Path.GetFileName(p.Path)) });
            Directory.SetLastWriteTimeUtc(folder, time.GetUtcNow().UtcDateTime);
            return pieces.Count > 0 && pieces.All(IsIntact) ? pieces : null;
        }
        catch (Exception e) when (e is FileNotFoundException or DirectoryNotFoundException or JsonException)
        {
            return null;
        }
    }

    private bool IsIntact(PackagePiece piece)
    {
        using var file = File.OpenRead(piece.Path);
        var key = (piece.Path, File.GetLastWriteTimeUtc(file.SafeFileHandle));
        return _verified.GetOrAdd(key, _ => Convert.ToHexStringLower(SHA256.HashData(file)) == piece.Sha256);
    }

    // Another panel can split the same package in this directory, or end in the middle of it.
    private List<PackagePiece> Split(
        OfflinePackage package,
        PieceCompression compression,
        string folder,
        CancellationToken cancellationToken
    )
    {
        var now = time.GetUtcNow().UtcDateTime;
        foreach (var other in Directory.CreateDirectory(_root).GetDirectories())
        {
            if (now - other.LastWriteTimeUtc > (other.Extension == ".new" ? TimeSpan.FromHours(1) : KeptUnused))
            {
                Delete(other.FullName);
            }
        }

        new DiskRoom(options.Value.EffectivePackageDirectory).Check(package.Manifest.UnpackedSize + package.Size, promised: 0);
        var work = $"{folder}.{Guid.NewGuid():N}.new";

        // The owner's manifests can have secrets.
        PrivateFiles.CreateDirectory(work);
        try
        {
            var pieces = PackageSplitter.Split(package, new(work, compression, cancellationToken), cancellationToken);
            File.WriteAllBytes(Path.Combine(work, Index), JsonSerializer.SerializeToUtf8Bytes(pieces));
            if (Read(folder) is null)
            {
                Delete(folder);
                Directory.Move(work, folder);
            }

            return Read(folder) ?? throw new IOException($"{folder} has changed.");
        }
        finally
        {
            Delete(work);
        }
    }
}

using System.Security.Cryptography;
using System.Text.Json;
using System.Threading.Channels;
using ClusterPanel.Builder.Sources;
using ClusterPanel.Core;
using ClusterPanel.Core.Packages;
using ClusterPanel.Infrastructure.Secrets;
using Microsoft.Extensions.Options;

namespace ClusterPanel.Infrastructure.Packages.Sources;

/// <summary>
/// The folder for packages in transfer: <c>ID/kube1.20.2.tar.gz</c>, and <c>ID.json</c> until the transfer is complete. The state is only
/// there, so a restarted panel continues each transfer. The file of a registered package stays in this folder.
/// </summary>
internal sealed class IncomingFolder(IOptions<PanelOptions> options, SecretProtector secrets) : IIncomingPackages
{
    private const int MaxTransfers = 20;
    private readonly string _folder = options.Value.EffectivePackageDirectory;
    private readonly Channel<Guid> _wanted = Channel.CreateUnbounded<Guid>();
    private readonly Lock _gate = new();

    /// <summary>Packages to download, in the order of the requests.</summary>
    public ChannelReader<Guid> Wanted => _wanted.Reader;

    /// <summary>Checks the disk space. Tests replace it.</summary>
    public DiskRoom Room { get; init; } = new(options.Value.EffectivePackageDirectory);

    public IReadOnlyList<IncomingPackage> List() =>
        Directory.Exists(_folder)
            ?
            [
                .. Directory
                    .EnumerateFiles(_folder, "*.json")
                    .Where(f => Guid.TryParseExact(Path.GetFileNameWithoutExtension(f), "N", out _))
                    .Select(Read)
                    .OfType<IncomingState>()
                    .Select(s => s.Package)
                    .OrderBy(p => p.FileName, StringComparer.Ordinal)
                    .ThenBy(p => p.Id),
            ]
            : [];

    public IncomingPackage? Find(Guid id) => FindState(id)?.Package;

    public IncomingState? FindState(Guid id) => Read(StateFile(id));

    /// <summary>The full URL of the package.</summary>
    /// <exception cref="SourceException">The URL cannot be decrypted.</exception>
    public Uri AddressOf(IncomingState state)
    {
        try
        {
            return new Uri(secrets.Unprotect(SecretKind.PackageAddress, state.Package.Id, state.Address ?? []));
        }
        catch (CryptographicException e)
        {
            throw new SourceException(PackageFileMessages.AddressUndecryptable, passes: false, e);
        }
    }

    public IncomingPackage Begin(IncomingPackage package, PackageAddress? address)
    {
        lock (_gate)
        {
            var all = List();
            var found = all.FirstOrDefault(p => IsSame(p, package));
            if (found is null && all.Count >= MaxTransfers)
            {
                throw new ConflictException(PackageFileMessages.TooManyTransfers(MaxTransfers));
            }

            var started = package with
            {
                Id = found?.Id ?? package.Id,
                Size = package.Size ?? found?.Size,
                Received = found?.Received ?? 0,
            };
            Room.Check((started.Size ?? 0) - started.Received, Promised(all, started.Id));
            try
            {
                PrivateFiles.CreateDirectory(FolderOf(started.Id));
            }
            catch (Exception e) when (e is UnauthorizedAccessException or IOException)
            {
                throw new ConflictException(PackageFileMessages.FolderNotWritable(_folder), e);
            }

            Write(
                new IncomingState(started)
                {
                    Address = address is null ? null : secrets.Protect(SecretKind.PackageAddress, started.Id, address.Uri.AbsoluteUri),
                    Tag = found is null ? null : FindState(found.Id)?.Tag,
                }
            );
            if (address is not null)
            {
                _wanted.Writer.TryWrite(started.Id);
            }

            return started;
        }
    }

    public void Resume(Guid id)
    {
        Change(id, s => s with { Package = s.Package with { Problem = null, IsStopped = false } });
        _wanted.Writer.TryWrite(id);
    }

    public async Task<IncomingPackage> AppendAsync(Guid id, long offset, Stream content, CancellationToken cancellationToken)
    {
        var package = Find(id) ?? throw Gone();
        await using (var file = Open(package))
        {
            if (offset > file.Length)
            {
                throw new ConflictException(PackageFileMessages.OffsetWrong(file.Length, package.FileName, offset));
            }

            // Bytes that are sent again replace the previous ones.
            file.SetLength(offset);
            file.Position = offset;
            var writer = new IncomingWriter(file, package, Room, () => File.Exists(StateFile(id)) ? Promised(List(), id) : throw Gone());
            await writer.CopyAsync(content, cancellationToken);
        }

        return Find(id) ?? throw Gone();
    }

    public string PathOf(IncomingPackage package) => Path.Combine(FolderOf(package.Id), package.FileName);

    public void Complete(IncomingPackage package) => File.Delete(StateFile(package.Id));

    public void Stop(IncomingPackage package, Message problem, bool keepContent)
    {
        if (!keepContent)
        {
            File.Delete(PathOf(package));
        }

        Change(package.Id, s =>
            s with
            {
                Package = s.Package with { Problem = problem, IsStopped = true },
                Tag = keepContent ? s.Tag : null,
            }
        );
    }

    public void Delete(Guid id)
    {
        File.Delete(StateFile(id));
        if (Directory.Exists(FolderOf(id)))
        {
            Directory.Delete(FolderOf(id), recursive: true);
        }
    }

    /// <summary>Updates the state of a transfer, unless it was deleted.</summary>
    public void Change(Guid id, Func<IncomingState, IncomingState> change)
    {
        lock (_gate)
        {
            if (FindState(id) is { } state)
            {
                Write(change(state));
            }
        }
    }

    /// <summary>When the transfer's files last changed.</summary>
    public DateTimeOffset LastChange(IncomingPackage package) =>
        new[] { PathOf(package), StateFile(package.Id) }
            .Where(File.Exists)
            .Select(f => new DateTimeOffset(File.GetLastWriteTimeUtc(f)))
            .DefaultIfEmpty(DateTimeOffset.MaxValue)
            .Max();

    private static NotFoundException Gone() => new(PackageFileMessages.TransferRemoved);

    // Another checksum means another file, whatever its name is.
    private static bool IsSame(IncomingPackage existing, IncomingPackage requested) =>
        existing.FileName == requested.FileName
        && existing.Address == requested.Address
        && (requested.Address is not null || existing.Size == requested.Size)
        && (existing.Sha256 is null || requested.Sha256 is null || existing.Sha256 == requested.Sha256);

    // Bytes that the other transfers still need.
    private static long Promised(IEnumerable<IncomingPackage> all, Guid except) =>
        all.Where(p => p.Id != except && !p.IsStopped).Sum(p => Math.Max(0, (p.Size ?? 0) - p.Received));

    private FileStream Open(IncomingPackage package)
    {
        try
        {
            return PrivateFiles.OpenExclusively(PathOf(package));
        }
        catch (DirectoryNotFoundException)
        {
            throw Gone();
        }
        catch (IOException e)
        {
            throw new ConflictException(PackageFileMessages.TransferBusy(package.FileName), e);
        }
    }

    private string FolderOf(Guid id) => Path.Combine(_folder, id.ToString("N"));

    private string StateFile(Guid id) => FolderOf(id) + ".json";

    private IncomingState? Read(string path)
    {
        try
        {
            var state = JsonSerializer.Deserialize<IncomingState>(File.ReadAllBytes(path));
            return state is null
                ? null
                : state with
                {
                    Package = state.Package with
                    {
                        Received = new FileInfo(PathOf(state.Package)) is { Exists: true } file ? file.Length : 0,
                    },
                };
        }
        catch (Exception e) when (e is FileNotFoundException or DirectoryNotFoundException or JsonException)
        {
            return null;
        }
    }

    private void Write(IncomingState state) => PrivateFiles.Replace(StateFile(state.Package.Id), JsonSerializer.Serialize(state));
}

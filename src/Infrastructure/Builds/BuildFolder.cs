using System.Collections.Concurrent;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Threading.Channels;
using ClusterPanel.Core;
using ClusterPanel.Core.Builds;
using ClusterPanel.Infrastructure.Packages.Sources;
using ClusterPanel.Infrastructure.Secrets;
using Microsoft.Extensions.Options;

namespace ClusterPanel.Infrastructure.Builds;

/// <summary>
/// Keeps each build in <c>builds/ID/</c> of the package directory. So a restarted panel continues it, and all panels that share the
/// directory show it and can cancel it.
/// </summary>
internal sealed class BuildFolder(IOptions<PanelOptions> options) : IBuilds
{
    private const int MaxWaiting = 20;
    private const string State = "state.json";
    private const string Order = "order.json";
    private static readonly JsonSerializerOptions Json = new()
    {
        Converters = { new JsonStringEnumConverter() },
        IgnoreReadOnlyProperties = true,
    };

    private readonly string _packages = options.Value.EffectivePackageDirectory;
    private readonly Channel<bool> _queued = Channel.CreateBounded<bool>(1);
    private readonly Lock _gate = new();

    // A full disk cannot even store that it is full.
    private readonly ConcurrentDictionary<Guid, Build> _unsaved = new();

    /// <summary>Has an item when this panel has queued a build.</summary>
    public ChannelReader<bool> Queued => _queued.Reader;

    public DiskRoom Room { get; } = new(options.Value.EffectivePackageDirectory);

    public string Root => Path.Combine(_packages, "builds");

    public string Cache => Path.Combine(Root, "cache");

    public string FolderOf(Guid id) => Path.Combine(Root, id.ToString("N"));

    /// <summary>Where the finished package lies, like an uploaded one.</summary>
    public string PackageFolderOf(Guid id) => Path.Combine(_packages, id.ToString("N"));

    public IReadOnlyList<Build> List() => [.. Ids().Select(Find).OfType<Build>().OrderBy(b => b.CreatedAt)];

    public bool Exists(Guid id) => File.Exists(Path.Combine(FolderOf(id), Order));

    public BuildOrder OrderOf(Guid id) =>
        JsonSerializer.Deserialize<BuildOrder>(File.ReadAllBytes(Path.Combine(FolderOf(id), Order)), Json)!;

    public Build Add(Build build, BuildOrder order)
    {
        lock (_gate)
        {
            var (text, waiting) = (JsonSerializer.Serialize(order, Json), List().Where(b => !b.HasEnded).ToList());
            if (waiting.Find(b => Read(b.Id, Order) == text) is { } same)
            {
                return same;
            }

            if (waiting.Count >= MaxWaiting)
            {
                throw new ConflictException(BuildRunMessages.TooManyBuilds(MaxWaiting));
            }

            try
            {
                Queue(build, () =>
                {
                    PrivateFiles.CreateDirectory(FolderOf(build.Id));
                    new OrderFiles(FolderOf(build.Id)).Check(order);
                    Write(build.Id, Order, text);
                });
                return build;
            }
            catch
            {
                Delete(build.Id);
                throw;
            }
        }
    }

    public void Retry(Build build) => Queue(new(build.Id, build.Version, build.Architecture, build.By, build.CreatedAt), null);

    public void Delete(Guid id)
    {
        _unsaved.TryRemove(id, out _);
        try
        {
            File.Delete(Path.Combine(FolderOf(id), Order));
            Directory.Delete(FolderOf(id), recursive: true);
        }
        catch (IOException) when (!Exists(id))
        {
            // The build still writes there, and deletes the rest when it notices.
        }
    }

    /// <summary>Deletes the builds and the downloads that have not changed since these times. No build may run.</summary>
    public void DeleteOlder(DateTimeOffset builds, DateTimeOffset downloads)
    {
        foreach (var id in Ids().Where(id => Directory.GetLastWriteTimeUtc(FolderOf(id)) < builds))
        {
            Delete(id);
        }

        foreach (var file in Directory.CreateDirectory(Cache).GetFiles().Where(f => f.LastWriteTimeUtc < downloads))
        {
            file.Delete();
        }
    }

    /// <summary>Stores the progress or the end of a build.</summary>
    public void Save(Build build)
    {
        try
        {
            WriteState(build);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            _unsaved[build.Id] = build;
        }
    }

    private void Queue(Build build, Action? prepare)
    {
        Room.Check(0, 0);
        try
        {
            prepare?.Invoke();
            WriteState(build);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new ConflictException(BuildRunMessages.FolderNotWritable(Root), e);
        }

        _queued.Writer.TryWrite(true);
    }

    private IEnumerable<Guid> Ids() =>
        (Directory.Exists(Root) ? Directory.GetDirectories(Root) : [])
            .Select(f => Guid.TryParseExact(Path.GetFileName(f), "N", out var id) ? id : (Guid?)null)
            .OfType<Guid>();

    private Build? Find(Guid id)
    {
        try
        {
            return Exists(id) ? _unsaved.GetValueOrDefault(id) ?? JsonSerializer.Deserialize<Build>(Read(id, State) ?? "null", Json) : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    private string? Read(Guid id, string name)
    {
        try
        {
            return File.ReadAllText(Path.Combine(FolderOf(id), name));
        }
        catch (Exception e) when (e is FileNotFoundException or DirectoryNotFoundException)
        {
            return null;
        }
    }

    private void WriteState(Build build)
    {
        lock (_gate)
        {
            Write(build.Id, State, JsonSerializer.Serialize(build, Json));
            _unsaved.TryRemove(build.Id, out _);
        }
    }

    private void Write(Guid id, string name, string text) => PrivateFiles.Replace(Path.Combine(FolderOf(id), name), text);
}

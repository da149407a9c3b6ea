using System.Collections.Concurrent;
using System.Formats.Tar;
using System.IO.Compression;
using ClusterPanel.Builder.Parts;
using ClusterPanel.Builder.Sources;
using ClusterPanel.Core;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Builder.Tests;

/// <summary>Builds from a <see cref="FakeUpstream"/>, to which all files and images are mirrored.</summary>
public abstract class BuildBench : IAsyncLifetime, IPackageReader
{
    internal static readonly BuildRequest Request = new("1.34", "arm64");

    internal static CancellationToken Token => TestContext.Current.CancellationToken;

    internal FakeUpstream Server { get; } = new();
    internal string Folder { get; } = Directory.CreateTempSubdirectory("clusterpanel-build-").FullName;
    internal HastyTime Time { get; } = new();
    internal Logins Logins { get; set; } = new();
    internal List<string> Rules { get; } = [];
    internal bool IsRefused { get; set; }

    public async ValueTask InitializeAsync()
    {
        await Server.StartAsync();
        Rules.AddRange($"files={Server.Url}", $"images={Server.Url}");
    }

    public async ValueTask DisposeAsync()
    {
        await Server.DisposeAsync();
        Directory.Delete(Folder, recursive: true);
        GC.SuppressFinalize(this);
    }

    public async Task<OfflinePackage> ReadAsync(string path, CancellationToken cancellationToken) =>
        IsRefused
            ? throw new InvalidInputException("path", "refused")
            : new()
            {
                FileName = "",
                Path = path,
                Size = 0,
                Sha256 = FakeUpstream.Sum(await File.ReadAllBytesAsync(path, cancellationToken)),
                RegisteredAt = default,
                Manifest = new()
                {
                    Version = new(1, 34, 3),
                    Architecture = "",
                    CniManifests = [],
                    Binaries = [],
                    Images = [],
                    Files = new Dictionary<string, long>(),
                },
            };

    /// <returns>The package's path.</returns>
    internal Task<string> BuildAsync(BuildRequest? request = null, PartList? from = null, string output = "out") =>
        WithBuildAsync(async build =>
        {
            var parts = await build.FetchAsync(from ?? await build.FindAsync(request ?? Request, Token), Token);
            DateOnly? day = request?.Earlier is null ? null : new(2027, 1, 9);
            return (await build.PackAsync(parts, $"{Folder}/{output}", this, day, Token)).Path;
        });

    internal Task<PartList> FindAsync(BuildRequest request) => WithBuildAsync(build => build.FindAsync(request, Token));

    internal async Task<T> WithBuildAsync<T>(Func<PackageBuild, Task<T>> use)
    {
        var mirrors = new Mirrors(Rules);
        using var client = new SourceClient(mirrors.LocalServers);
        return await use(new PackageBuild(client, mirrors, Logins, $"{Folder}/cache", Time, _ => { }));
    }

    /// <summary>The build fails with this message, and leaves no package and no wrong file in the cache.</summary>
    internal async Task FailsAsync(string pattern, BuildRequest? request = null)
    {
        Assert.Matches(pattern, (await Assert.ThrowsAsync<SourceException>(() => BuildAsync(request))).Message);
        Assert.Empty(Directory.CreateDirectory($"{Folder}/out").GetFiles());
        Assert.All(Directory.CreateDirectory($"{Folder}/cache").GetFiles().Where(f => f.Extension != ".part"), f =>
            Assert.Equal(f.Name, FakeUpstream.Sum(File.ReadAllBytes(f.FullName)))
        );
    }

    internal string Write(string name, byte[] content)
    {
        var path = $"{Folder}/{name}";
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        File.WriteAllBytes(path, content);
        return path;
    }

    internal PartList PartsOf(string package) => PartList.Parse(File.ReadAllText($"{package}.manifest.json"), Folder);

    internal static Dictionary<string, byte[]> Unpack(string package) => Unpack(File.ReadAllBytes(package));

    internal static Dictionary<string, byte[]> Unpack(byte[] archive)
    {
        using var tar = new TarReader(
            archive[0] == 0x1f ? new GZipStream(new MemoryStream(archive), CompressionMode.Decompress) : new MemoryStream(archive)
        );
        var files = new Dictionary<string, byte[]>();
        while (tar.GetNextEntry() is { } entry)
        {
            files.Add(entry.Name, new byte[entry.Length]);
            entry.DataStream?.ReadExactly(files[entry.Name]);
        }

        return files;
    }

    /// <summary>Notes each pause, and ends it at once.</summary>
    internal sealed class HastyTime : TimeProvider
    {
        public ConcurrentQueue<double> Pauses { get; } = new();

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            Pauses.Enqueue(dueTime.TotalSeconds);
            return base.CreateTimer(callback, state, TimeSpan.Zero, period);
        }
    }
}

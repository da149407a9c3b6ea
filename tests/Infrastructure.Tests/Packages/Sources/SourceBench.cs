using System.Security.Cryptography;
using ClusterPanel.Builder.Sources;
using ClusterPanel.Core.Access;
using ClusterPanel.Core.Packages;
using ClusterPanel.Infrastructure.Packages;
using ClusterPanel.Infrastructure.Packages.Sources;
using ClusterPanel.Infrastructure.Secrets;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;

namespace ClusterPanel.Infrastructure.Tests.Packages.Sources;

/// <summary>The package directory of one panel, and the services that use it. New services are those of the next process.</summary>
internal sealed class SourceBench : IDisposable
{
    private static readonly Actor Olga = new("1", "olga", Role.Operator, null, null);
    private readonly EphemeralDataProtectionProvider _keys = new();
    private readonly PanelOptions _options = new() { DataDirectory = Directory.CreateTempSubdirectory("clusterpanel-sources-").FullName };
    private readonly List<SourceClient> _clients = [];

    public SourceBench(params string[] localServers)
    {
        foreach (var server in localServers)
        {
            _options.LocalPackageServers.Add(server);
        }

        Folder = NewFolder();
    }

    public static byte[] Package { get; } =
        PackageBuilder.Good().With("kube/images/more", RandomNumberGenerator.GetBytes(1_000_000)).TarGz();

    public static string Sha256 { get; } = Convert.ToHexStringLower(SHA256.HashData(Package));

    /// <summary>Free bytes on its disk.</summary>
    public long Free { get; set; } = 1L << 40;

    public FakePackageStore Store { get; } = new();

    public FakeAudit Audit { get; } = new();

    public IncomingFolder Folder { get; private set; }

    public PackageIntake Intake => new(Store, new PackageReader(TimeProvider.System), Folder);

    public string PackageDirectory => _options.EffectivePackageDirectory;

    public PackageFolders Folders => new(Options.Create(_options));

    /// <summary>Simulates a killed panel: another process continues with the files on the disk.</summary>
    public void Restart() => Folder = NewFolder();

    public PackageDownload NewDownload(TimeSpan? checksumLimit = null)
    {
        _clients.Add(new SourceClient(_options.LocalPackageServers));
        return new PackageDownload(Folder, _clients[^1], Intake, Audit, TimeProvider.System, NullLogger<PackageDownload>.Instance)
        {
            ChecksumLimit = checksumLimit ?? TimeSpan.FromMinutes(1),
        };
    }

    public IncomingPackage BeginUpload(string name = "kube1.20.2.tar.gz", long? size = null) =>
        Folder.Begin(
            new IncomingPackage
            {
                FileName = name,
                Size = size ?? Package.Length,
                By = Olga,
            },
            null
        );

    public IncomingPackage BeginFetch(string address, string? sha256 = null)
    {
        var from = PackageAddress.Parse(address, "address");
        return Folder.Begin(
            new IncomingPackage
            {
                FileName = from.FileName,
                Address = from.Shown,
                Sha256 = sha256,
                By = Olga,
            },
            from
        );
    }

    /// <summary>Downloads a package until it succeeds or fails.</summary>
    public async Task<IncomingPackage?> FetchAsync(string address, CancellationToken cancellationToken, string? sha256 = null)
    {
        var begun = BeginFetch(address, sha256);
        await NewDownload().RunAsync(begun.Id, cancellationToken);
        return Folder.Find(begun.Id);
    }

    public void Dispose()
    {
        _clients.ForEach(c => c.Dispose());
        Directory.Delete(_options.DataDirectory, recursive: true);
    }

    private IncomingFolder NewFolder() =>
        new(Options.Create(_options), new SecretProtector(_keys)) { Room = new DiskRoom(_options.EffectivePackageDirectory, () => Free) };
}

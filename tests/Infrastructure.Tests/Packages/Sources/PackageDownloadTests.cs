using System.Security.Cryptography;
using System.Text;
using ClusterPanel.Infrastructure.Packages.Sources;
using ClusterPanel.Infrastructure.Tests.Clusters;
using Microsoft.Extensions.Logging.Abstractions;

namespace ClusterPanel.Infrastructure.Tests.Packages.Sources;

public sealed class PackageDownloadTests : IAsyncLifetime
{
    private const string Path = "/files/kube1.20.2.tar.gz";
    private FileServer _server = default!;
    private SourceBench _bench = default!;

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    private string Address => $"{_server.Root.AbsoluteUri.TrimEnd('/')}{Path}";

    public async ValueTask InitializeAsync()
    {
        _server = await FileServer.StartAsync(Stop);
        _server.Files[Path] = SourceBench.Package;
        _bench = new SourceBench(_server.Name);
    }

    public async ValueTask DisposeAsync()
    {
        _bench.Dispose();
        await _server.DisposeAsync();
    }

    [Fact]
    public async Task Fetch_ConnectionCutTwice_ContinuesWithRangesAndIsRegistered()
    {
        _server.Cuts.Enqueue(300_000);
        _server.Cuts.Enqueue(300_000);

        Assert.Null(await _bench.FetchAsync(Address, Stop, SourceBench.Sha256));

        var package = Assert.Single(_bench.Store.Packages);
        Assert.Equal((SourceBench.Sha256, "kube1.20.2.tar.gz"), (package.Sha256, package.FileName));
        var requests = _server.Requests.ToList();
        Assert.Equal(3, requests.Count);
        Assert.All(requests[1..], r => Assert.Matches($"^{Path} bytes=[1-9][0-9]*-$", r));
    }

    [Fact]
    public async Task Fetch_PanelKilled_NextProcessContinues()
    {
        _server.Cuts.Enqueue(300_000);
        var begun = _bench.BeginFetch(Address);
        using var killed = new CancellationTokenSource();
        var first = _bench.NewDownload().RunAsync(begun.Id, killed.Token);
        await Eventually.TrueAsync(() => _bench.Folder.Find(begun.Id)!.Problem is not null);

        await killed.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => first);
        _bench.Restart();
        using var next = new PackageDownloads(_bench.Folder, _bench.NewDownload(), NullLogger<PackageDownloads>.Instance);
        await next.StartAsync(Stop);
        await Eventually.TrueAsync(() => _bench.Folder.Find(begun.Id) is null);

        await next.StopAsync(Stop);
        Assert.Equal(SourceBench.Sha256, Assert.Single(_bench.Store.Packages).Sha256);
        Assert.Contains(_server.Requests, r => r.StartsWith($"{Path} bytes=", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Fetch_DiskIsFull_SaysSoAndContinuesWhenThereIsSpace()
    {
        // The space is checked after every 32 MiB.
        _server.Files[Path] = PackageBuilder.Good().With("kube/images/more", RandomNumberGenerator.GetBytes(40 * 1024 * 1024)).TarGz();
        var begun = _bench.BeginFetch(Address);
        _bench.Free = 100;
        var run = _bench.NewDownload().RunAsync(begun.Id, Stop);
        string? problem = null;
        await Eventually.TrueAsync(() => (problem = _bench.Folder.Find(begun.Id)?.Problem?.English) is not null || run.IsCompleted);

        _bench.Free = 1L << 40;
        await run;

        Assert.EndsWith(
            " MiB are needed. Free disk space, or set another directory in Panel:PackageDirectory. Retrying.",
            problem,
            StringComparison.Ordinal
        );
        Assert.Equal(Convert.ToHexStringLower(SHA256.HashData(_server.Files[Path])), Assert.Single(_bench.Store.Packages).Sha256);
        Assert.Contains(_server.Requests, r => r.StartsWith($"{Path} bytes=", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Fetch_FileReplacedMeanwhile_StartsAgain()
    {
        _server.Cuts.Enqueue(300_000);
        var begun = _bench.BeginFetch(Address);
        _server.Files[Path] = PackageBuilder.Good().With("kube/images/more", RandomNumberGenerator.GetBytes(500_000)).TarGz();
        var run = _bench.NewDownload().RunAsync(begun.Id, Stop);
        await Eventually.TrueAsync(() => !_server.Requests.IsEmpty);

        _server.Files[Path] = SourceBench.Package;
        await run;

        Assert.Equal(SourceBench.Sha256, Assert.Single(_bench.Store.Packages).Sha256);
    }

    [Fact]
    public async Task Fetch_ServerWithoutRanges_StartsAgain()
    {
        _server.HasRanges = false;
        _server.Cuts.Enqueue(300_000);

        Assert.Null(await _bench.FetchAsync(Address, Stop));

        Assert.Equal(SourceBench.Sha256, Assert.Single(_bench.Store.Packages).Sha256);
    }

    [Fact]
    public async Task Fetch_ChecksumNextToItDiffers_IsDeleted()
    {
        _server.Files[Path + ".sha256"] = Encoding.UTF8.GetBytes($"{new string('1', 64)}  kube1.20.2.tar.gz\n");

        var left = await _bench.FetchAsync(Address, Stop);

        Assert.Equal((0, true), (left!.Received, left.IsStopped));
        Assert.Contains(new string('1', 64), left.Problem?.English, StringComparison.Ordinal);
        Assert.Contains("failed", Assert.Single(_bench.Audit.Entries).Result, StringComparison.Ordinal);
        Assert.Empty(_bench.Store.Packages);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Fetch_AddressOfSealosWithAnMd5_IsComparedWithIt(bool right)
    {
#pragma warning disable CA5351 // As in Sealos' URLs.
        var md5 = Convert.ToHexStringLower(MD5.HashData(right ? SourceBench.Package : []));
#pragma warning restore CA5351
        _server.Files[$"/{md5}-v1.20.2/kube1.20.2.tar.gz"] = SourceBench.Package;

        var left = await _bench.FetchAsync($"{_server.Root}{md5}-v1.20.2/kube1.20.2.tar.gz", Stop);

        Assert.Equal(right ? 1 : 0, _bench.Store.Packages.Count);
        Assert.Equal(right, left is null);
        Assert.True(right || left!.Problem!.English.Contains(md5, StringComparison.Ordinal));
    }

    [Fact]
    public async Task Fetch_FileDoesNotExist_SaysSoAtOnce()
    {
        var left = await _bench.FetchAsync(Address + "x", Stop);

        Assert.True(left!.IsStopped);
        Assert.Contains($"responded with 404 (Not Found) for {Address}x", left.Problem?.English, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Fetch_OwnServerWithoutASetting_IsRefusedWithoutARequest()
    {
        using var bench = new SourceBench();

        var left = await bench.FetchAsync(Address, Stop);

        Assert.Contains($"Panel:LocalPackageServers:0={_server.Name}", left!.Problem?.English, StringComparison.Ordinal);
        Assert.Empty(_server.Requests);
    }

    [Fact]
    public async Task Fetch_RedirectToTheOwnServer_IsRefused()
    {
        // Both are the server of this test, and only its name is allowed.
        using var bench = new SourceBench($"localhost:{_server.Root.Port}");
        _server.Redirects["/away"] = Address;

        var left = await bench.FetchAsync($"http://localhost:{_server.Root.Port}/away", Stop);

        Assert.Contains("Panel:LocalPackageServers", left!.Problem?.English, StringComparison.Ordinal);
        Assert.Equal("/away", Assert.Single(_server.Requests));
    }

    [Fact]
    public async Task Fetch_EndlessRedirects_AreNotFollowed()
    {
        _server.Redirects["/round"] = "/round";

        var left = await _bench.FetchAsync($"{_server.Root}round", Stop);

        Assert.Contains("redirects more than 5 times", left!.Problem?.English, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Fetch_AddressWithSecrets_SendsThemOnlyToTheServer()
    {
        var begun = _bench.BeginFetch(Address.Replace("http://", "http://maria:s3cret@", StringComparison.Ordinal) + "?signature=s3cret");
        var stored = await File.ReadAllTextAsync(Directory.GetFiles(_bench.PackageDirectory, "*.json").Single(), Stop);
        _server.Files.Clear();

        await _bench.NewDownload().RunAsync(begun.Id, Stop);

        Assert.Contains(_server.Requests, r => r.EndsWith($"Basic {Convert.ToBase64String("maria:s3cret"u8)}", StringComparison.Ordinal));
        var left = _bench.Folder.Find(begun.Id)!;
        Assert.True(left.IsStopped);
        Assert.DoesNotContain(
            "s3cret",
            $"{stored} {left} {string.Join(' ', _bench.Audit.Entries.Select(e => $"{e.Target} {e.Result}"))}",
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Fetch_UntrustedCertificate_IsRefusedWithWhatToDo()
    {
        using var authority = new TestAuthority();
        await using var server = await FileServer.StartAsync(Stop, authority.Server("localhost"));
        using var bench = new SourceBench($"localhost:{server.Root.Port}");

        var left = await bench.FetchAsync($"https://localhost:{server.Root.Port}{Path}", Stop);

        Assert.StartsWith("The certificate of localhost cannot be trusted", left!.Problem?.English, StringComparison.Ordinal);
        Assert.Empty(server.Requests);
    }

    [Fact]
    public async Task Fetch_ChecksumIsTemporarilyUnavailable_SaysSoAndRetries()
    {
        _server.Files[Path + ".sha256"] = new byte[64];
        _server.StalledPath = Path + ".sha256";
        var begun = _bench.BeginFetch(Address);
        using var end = new CancellationTokenSource();
        var fetching = _bench.NewDownload(TimeSpan.FromMilliseconds(100)).RunAsync(begun.Id, end.Token);

        await Eventually.TrueAsync(() =>
            _bench.Folder.Find(begun.Id)?.Problem?.English.Contains("no checksum", StringComparison.Ordinal) == true
        );

        _server.Files.TryRemove(Path + ".sha256", out _);
        await fetching;
        Assert.Single(_bench.Store.Packages);
    }

    [Fact]
    public async Task Fetch_CanceledMeanwhile_Ends()
    {
        var begun = _bench.BeginFetch(Address);
        _bench.Folder.Delete(begun.Id);

        await _bench.NewDownload().RunAsync(begun.Id, Stop);

        Assert.Empty(_bench.Store.Packages);
    }
}

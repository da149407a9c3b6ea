using System.Diagnostics;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Steps;
using ClusterPanel.Infrastructure.Packages;

namespace ClusterPanel.Infrastructure.Tests.Packages.Sources;

/// <summary>Runs the script with which a host downloads a package itself, on this machine with a server on loopback.</summary>
public sealed class HostFetchTests : IAsyncLifetime
{
    private const string Name = "/kube.tar.gz";
    private static readonly string[] Needed = ["sh", "grep", "wc", "sha256sum", "mkdir", "mv", "rm", "date", "timeout"];

    // Like the fence, which starts every changing script.
    private const string Head = "set -eu\numask 022\n";
    private readonly string _folder = Directory.CreateTempSubdirectory("clusterpanel-host-").FullName;
    private FileServer _server = default!;

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        _server = await FileServer.StartAsync(Stop);
        _server.Files[Name] = SourceBench.Package;
    }

    public async ValueTask DisposeAsync()
    {
        await _server.DisposeAsync();
        Directory.Delete(_folder, recursive: true);
    }

    [Theory]
    [InlineData("curl")]
    [InlineData("wget")]
    public async Task Fetch_ConnectionCutTwice_ContinuesAndPutsTheFileInPlace(string program)
    {
        Assert.SkipUnless(Find(program) is not null, $"{program} is not installed here.");
        _server.Cuts.Enqueue(300_000);
        _server.Cuts.Enqueue(300_000);

        var (code, said, package) = await RunAsync(program);

        Assert.True(code == 0, said);
        Assert.Equal(SourceBench.Package, await File.ReadAllBytesAsync(Localize(HostDirectories.Archive(package)), Stop));
        Assert.Contains(_server.Requests, r => r.StartsWith($"{Name} bytes=", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Fetch_ChecksumDiffers_DeletesTheFile()
    {
        Assert.SkipUnless(Find("curl") is not null, "curl is not installed here.");
        _server.Files[Name] = [.. SourceBench.Package[..^1], 0x55];

        var (code, said, _) = await RunAsync("curl");

        Assert.Equal(1, code);
        Assert.Contains("is not the registered package", said, StringComparison.Ordinal);
        Assert.Empty(Directory.GetFiles(_folder, "*", SearchOption.AllDirectories));
    }

    [Fact]
    public async Task Fetch_FileDoesNotExist_FailsWithItsOwnExitCode()
    {
        Assert.SkipUnless(Find("curl") is not null, "curl is not installed here.");
        _server.Files.Clear();

        var (code, said, _) = await RunAsync("curl");

        Assert.Equal(1, code);
        Assert.Contains("exited with", said, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Fetch_NoDownloadProgram_SaysSo()
    {
        var (code, said, _) = await RunAsync(null);

        Assert.Equal((1, "neither curl nor wget is installed\n"), (code, said));
    }

    private static string? Find(string program) =>
        (Environment.GetEnvironmentVariable("PATH") ?? "").Split(':').Select(d => Path.Combine(d, program)).FirstOrDefault(File.Exists);

    private string Localize(string text) => text.Replace(HostDirectories.Root, _folder, StringComparison.Ordinal);

    // On a host with only this download program and the commands that every host has.
    private async Task<(int Code, string Said, OfflinePackage Package)> RunAsync(string? program)
    {
        var file = Path.Combine(_folder, "kube.tar.gz");
        await File.WriteAllBytesAsync(file, SourceBench.Package, Stop);
        var package = await new PackageReader(TimeProvider.System).ReadAsync(file, Stop);
        File.Delete(file);
        package.HostAddress = $"{_server.Root.AbsoluteUri.TrimEnd('/')}{Name}";
        var member = new ClusterMember(Guid.NewGuid(), "h1", "h1", "10.0.0.11", NodeRole.Worker, null);
        var spec = new ClusterSpec
        {
            Name = "blue",
            PackageId = package.Id,
            Version = package.Manifest.Version,
            CniManifest = "",
            Members = [member],
        };
        var script = ((IStep<string>)AllSteps.Catalog.Find("send-package"))
            .Commands(new PlanInput(Guid.NewGuid(), spec, package), member, package.HostAddress)
            .Single(c => c.Key == "fetch")
            .Script;

        var programs = Directory.CreateTempSubdirectory("clusterpanel-bin-").FullName;
        try
        {
            foreach (var needed in program is null ? Needed : [.. Needed, program])
            {
                File.CreateSymbolicLink(Path.Combine(programs, needed), Find(needed)!);
            }

            var start = new ProcessStartInfo("/bin/sh", ["-c", Head + Localize(script)]) { RedirectStandardError = true };
            start.Environment.Clear();
            start.Environment["PATH"] = programs;
            using var process = Process.Start(start)!;
            var said = await process.StandardError.ReadToEndAsync(Stop);
            await process.WaitForExitAsync(Stop);
            return (process.ExitCode, said, package);
        }
        finally
        {
            Directory.Delete(programs, recursive: true);
        }
    }
}

using System.Net;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Packages;
using ClusterPanel.Web.Tests.Fakes;
using ClusterPanel.Web.Tests.Inputs;
using Microsoft.Extensions.DependencyInjection;

namespace ClusterPanel.Web.Tests.Api;

public sealed class UpgradeClusterApiTests(SeededPanel panel) : IClassFixture<SeededPanel>
{
    private static CancellationToken Stop => Xunit.TestContext.Current.CancellationToken;

    [Fact]
    public async Task Upgrade_VersionOfSeveralPackages_TakesTheOneForTheCluster()
    {
        await AddAsync('a', isSimulator: false);
        // The list begins with the newest one.
        await AddAsync('b', isSimulator: true);

        using var response = await panel.SendAsync(
            BadNodes.Upgrade.At(BadNodes.Upgrade.Path + "?dryRun=true").With("packages", "[\"v1.21.2\"]")
        );

        Assert.True(response.StatusCode == HttpStatusCode.OK, await response.Content.ReadAsStringAsync(Stop));
    }

    [Fact]
    public async Task Upgrade_AllowsCgroupV1InAVersionWithoutIt_NamesTheField()
    {
        await AddAsync('c', isSimulator: false, "v1.39.0");

        using var response = await panel.SendAsync(
            BadNodes.Upgrade.At(BadNodes.Upgrade.Path + "?dryRun=true").With("packages", "[\"v1.39.0\"]").With("allowCgroupV1", "true")
        );

        Assert.Contains("\"allowCgroupV1\":", await response.Content.ReadAsStringAsync(Stop), StringComparison.Ordinal);
    }

    private async Task AddAsync(char name, bool isSimulator, string version = "v1.21.2")
    {
        var path = Path.Combine(panel.DataDirectory, $"{name}.tar.gz");
        await File.WriteAllTextAsync(path, "x", Stop);
        await panel
            .Services.GetRequiredService<IPackageStore>()
            .AddAsync(
                new OfflinePackage
                {
                    FileName = Path.GetFileName(path),
                    Path = path,
                    Size = 1,
                    Sha256 = new string(name, 64),
                    RegisteredAt = isSimulator ? Samples.Noon.AddDays(1) : Samples.Noon,
                    Manifest = Samples.Package().Manifest with
                    {
                        Version = KubernetesVersion.Parse(version),
                        IsSimulator = isSimulator,
                        FileTime = File.GetLastWriteTimeUtc(path),
                    },
                },
                Samples.Seeded,
                Stop
            );
    }
}

using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.EndToEnd.Tests.Fixtures;

/// <summary>Clusters and packages for tests of upgrades.</summary>
internal static class UpgradeLab
{
    private static readonly CancellationToken None = CancellationToken.None;

    public static Task<OfflinePackage> RegisterAsync(Scenario scenario, string package) =>
        scenario.Backend.Packages.RegisterAsync(package, None);

    public static async Task<Guid> CreateAsync(Scenario scenario, IReadOnlyList<Host> hosts, int masters, string package)
    {
        var created = await scenario.StartAsync(await scenario.RequestAsync(hosts, masters, package));
        await scenario.EndsAsync(created, DeploymentStatus.Succeeded, TimeSpan.FromMinutes(20));
        return created.ClusterId;
    }

    /// <summary>The checks that prevent the upgrade.</summary>
    public static async Task<IReadOnlyList<Finding>> FailedChecksAsync(Scenario scenario, Guid id, OfflinePackage package) =>
        [.. (await scenario.Backend.Upgrades.CheckAsync(id, package.Id, false, None)).Where(f => f.Blocks)];

    /// <summary>The panel knows the new version, all nodes run it, and containerd uses its pause image.</summary>
    public static async Task RunsAsync(Scenario scenario, Guid id, OfflinePackage package, int nodes, string master = "h1")
    {
        var version = package.Manifest.Version;
        Assert.Equal(version, (await scenario.Backend.Clusters.FindAsync(id, None))!.Spec.Version);
        Assert.Equal(
            Enumerable.Repeat(version.ToString(), nodes),
            (await scenario.Lab.RunAsync(master, $"{Life.Kubectl} get nodes -o 'jsonpath={{.items[*].status.nodeInfo.kubeletVersion}}'"))
                .Trim()
                .Split(' ')
        );
        Assert.Contains(
            PackageImages.Pause(package.Manifest),
            await scenario.Lab.RunAsync(master, "grep sandbox /etc/containerd/config.toml"),
            StringComparison.Ordinal
        );
    }
}

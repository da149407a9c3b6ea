using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Steps;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>Packages of all generations of Sealos 3 from real parts: from those with Docker to the last bundles with containerd.</summary>
[Slow]
public sealed class PackageGenerationTests
{
    private static readonly CancellationToken None = CancellationToken.None;
    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);

    [Fact]
    public async Task Life_SimulatorWithDocker_WorksAndRestoresTheHosts()
    {
        await using var scenario = await Scenario.BeginAsync(2);
        var life = await Life.BeginAsync(scenario, "h2", await LabPackage.SimulatorAsync("1.16.0"), 12 * Minute);

        Assert.Equal("docker://19.3.12 docker://19.3.12", await RuntimesAsync(life));
        Assert.Empty(await life.DriftAsync());
        Assert.Equal(["h1"], await HealthyMembersAsync(life));

        await life.DoAsync(new RemoveNodes(life.Id, [], life.Ids("h2"), [], new DrainOptions(Force: true)));
        await life.IsAsBeforeAsync("h2", reboot: false);
        await ResetAsync(life);
    }

    [Fact]
    public async Task Life_DockerOfThePackageAndOfAnOwner_WorksAndKeepsTheOwners()
    {
        var package = await RealPackage.WithDockerAsync("1.18");
        await using var scenario = await Scenario.BeginAsync(4);
        await OwnersDocker.InstallAsync(scenario.Lab, "h4", package);
        var began = await OwnersDocker.RunsSinceAsync(scenario.Lab, "h4");
        var life = await Life.BeginAsync(scenario, "h4", package, 20 * Minute);

        await life.DoAsync(new AddNodes(life.Id, life.Ids("h2", "h3"), []));
        Assert.Equal(["h1", "h2", "h3"], await HealthyMembersAsync(life));
        Assert.Empty(await life.DriftAsync());
        await ClusterUse.PodsRunAsync(scenario, "h1", ["h1", "h2", "h3", "h4"]);
        Assert.Equal(began, await OwnersDocker.RunsSinceAsync(scenario.Lab, "h4"));

        await life.RemoveMasterAsync("h2");
        Assert.Equal(["h1", "h3"], await HealthyMembersAsync(life));
        await life.IsAsBeforeAsync("h2", reboot: false);
        await ResetAsync(life);
        Assert.Equal(began, await OwnersDocker.RunsSinceAsync(scenario.Lab, "h4"));
    }

    [Theory]
    [InlineData("first")]
    [InlineData("late")]
    public async Task Life_ContainerdOfEachGeneration_PodsReachEachOther(string generation)
    {
        Assert.SkipWhen(RealPackage.Missing is not null, RealPackage.Missing ?? "");
        await using var scenario = await Scenario.BeginAsync(2);
        var life = await Life.BeginAsync(
            scenario,
            "h2",
            await LabPackage.MakeAsync("imitations/make", generation, await RealPackage.AnyAsync("1.20")),
            15 * Minute
        );

        await ClusterUse.PodsRunAsync(scenario, "h1", ["h1", "h2"]);
        await ResetAsync(life);
    }

    private static Task<string> RuntimesAsync(Life life) =>
        life.Scenario.Lab.RunAsync("h1", $"{Life.Kubectl} get nodes -o 'jsonpath={{.items[*].status.nodeInfo.containerRuntimeVersion}}'");

    // As the panel reads them: with the container runtime, because these packages contain no etcdctl.
    private static async Task<IEnumerable<string>> HealthyMembersAsync(Life life) =>
        (await life.Scenario.Backend.Health.ReadAsync(await life.ClusterAsync(), null, None))
            .Etcd.Where(m => m.Member.Healthy)
            .Select(m => m.Member.Name)
            .Order(StringComparer.Ordinal);

    private static async Task ResetAsync(Life life)
    {
        await OwnersEdits.AreNoneAsync(life.Scenario, life.Id);
        await life.DoAsync(new ResetCluster(life.Id, []));
        Assert.Equal(ClusterStatus.Removed, (await life.ClusterAsync()).Status);
        foreach (var host in life.Names)
        {
            await life.IsAsBeforeAsync(host, reboot: false);
        }
    }
}

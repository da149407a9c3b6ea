using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>
/// The only scenario that uses the internet, and only with <c>./test --upstream VERSION</c>. <c>CLUSTERPANEL_TEST_BUILD</c> replaces the
/// options of the build, one on each line, as <c>lab/upstream</c> prints them.
/// </summary>
[Slow]
public sealed class UpstreamTests
{
    private const string Image = "registry.k8s.io/e2e-test-images/busybox:1.36.1-1";

    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(20);

    public static TheoryData<string> Versions =>
        Variable("CLUSTERPANEL_TEST_UPSTREAM") switch
        {
            "all" => [.. KubernetesReleases.Supported(TimeProvider.System).Select(r => $"1.{r.Minor}")],
            var one => [one ?? ""],
        };

    [Theory]
    [MemberData(nameof(Versions))]
    public async Task Package_FromUpstream_MakesAClusterThatCarriesTrafficAndIsRestored(string version)
    {
        Assert.SkipWhen(version == "", "downloads from the internet: run it with ./test --upstream VERSION");
        var own = Variable("CLUSTERPANEL_TEST_BUILD")?.Split('\n');
        string[] addOns = own is null ? ["metrics-server", "local-path", "metallb"] : [];
        var network = Variable("CLUSTERPANEL_TEST_POD_NETWORK") ?? "calico";
        var options = own
            ?? [$"--version={version}", $"--pod-network={network}", $"--image={Image}", .. addOns.Select(a => $"--add-on={a}")];
        await using var scenario = await Scenario.BeginAsync(2);
        var folder = Directory.CreateDirectory(Path.Combine(scenario.DataDirectory, "built")).FullName;
        var package = await PanelProcess.RunCommandAsync(["package", "build", .. options, $"--cache={folder}/cache", $"--output={folder}"]);

        var request = await scenario.RequestAsync(await scenario.AddHostsAsync(await scenario.RootPasswordAsync()), 1, package.Trim());
        request.AddOns = addOns;
        var id = (await scenario.EndsAsync(await scenario.StartAsync(request), DeploymentStatus.Succeeded, Limit)).ClusterId;
        var image = own is null ? Image : ClusterUse.LabImage;
        await ClusterUse.PodsRunAsync(scenario, "h1", ["h1", "h2"], image);

        await scenario.Lab.RunAsync("h1", $"{Life.Kubectl} create secret generic kept --from-literal=a=b");
        await scenario.DoAsync(new BackUpCluster(id), Limit);
        await scenario.Lab.RunAsync("h1", $"{Life.Kubectl} delete secret kept");
        var backup = Assert.Single(await scenario.Backend.Backups.ListAsync(id, CancellationToken.None));
        await scenario.DoAsync(new RestoreCluster(id, backup.Id), Limit);

        await scenario.Lab.RunAsync("h1", $"{Life.Kubectl} get secret kept");
        await ClusterUse.PodsRunAsync(scenario, "h1", ["h1", "h2"], image);
    }

    private static string? Variable(string name) => Environment.GetEnvironmentVariable(name) is { Length: > 0 } value ? value : null;
}

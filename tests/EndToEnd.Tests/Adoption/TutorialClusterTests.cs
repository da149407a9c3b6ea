using ClusterPanel.Core.Changes;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>A real cluster as tutorials leave it: see lab/real/shapes.</summary>
[Slow]
public sealed class TutorialClusterTests
{
    private static readonly string[] Shapes =
    [
        "image-mirror",
        "endpoint-in-hosts-file",
        "data-behind-links",
        "apt-node-name-and-flags",
        "without-pod-cidr",
    ];

    [Fact]
    public async Task Cluster_WithAllShapes_IsTakenOverGrownUpgradedRebuiltAndShrunk()
    {
        var (package, next) = (await RealPackage.OfAsync("1.33"), await RealPackage.OfAsync("1.34"));
        await using var scenario = await Scenario.BeginAsync(3);
        using var api = await scenario.ApiAsync();
        var (lab, cluster) = (scenario.Lab, await ForeignCluster.CreateAsync(scenario, api, "plain", package, nodes: 2));
        foreach (var shape in Shapes)
        {
            await ShapeAsync("h2", shape, "plant");
            await ShapeAsync("h1", shape, "plant");
        }

        await lab.RunAsync("h1", "rm /usr/bin/curl /usr/bin/tar");
        await lab.RunAsync("h2", "rm /usr/sbin/conntrack /usr/sbin/ipvsadm /usr/sbin/nft");
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var files = await cluster.ReadFilesAsync();
        var report = await cluster.SucceedsAsync("adopt", "--master", hosts[0].Address, "--yes");
        Assert.Matches("(?s)k8smaster.lab.test points to one master.*curl is missing.*Before a take-over:.*--podcidr", report);
        await cluster.IsAdoptedAsync(files);

        Assert.Contains("--podcidr", (await cluster.User.RunAsync("take-over", "--yes")).Output, StringComparison.Ordinal);
        await cluster.TakeOverAsync(() => cluster.SucceedsAsync("take-over", "--podcidr", "100.64.0.0/10", "--yes"));
        var plan = await cluster.SucceedsAsync("join", "--master", hosts[2].Address, "--pkg-url", package, "--dry-run");
        Assert.Contains($"pointed only to the master {hosts[0].Address}", plan, StringComparison.Ordinal);

        // The lab's pod network hands out no addresses itself.
        var range = scenario.UntilHostAsync(
            "h1",
            $"{Life.Kubectl} patch node h3 -p 'spec: {{podCIDR: 100.64.9.0/24}}'",
            ForeignCluster.Limit
        );
        await cluster.SucceedsAsync("join", "--node", hosts[2].Address, "--yes");
        await range;
        await lab.RunAsync("h3", "crictl images | grep mirror.lab.test/google_containers/coredns");
        await scenario.DoAsync(
            new UpgradeCluster(cluster.User.Id, [(await UpgradeLab.RegisterAsync(scenario, next)).Id]),
            ForeignCluster.Limit
        );
        await OwnersEdits.AreNoneAsync(scenario, cluster.User.Id);
        Assert.DoesNotContain("allocate-node-cidrs", await lab.RunAsync("h1", "pgrep -ax kube-controller"), StringComparison.Ordinal);

        await ShapeAsync("h1", "without-pod-cidr", "undo");
        await cluster.SucceedsAsync("rebuild", "h2", "--yes");
        Assert.Equal("200", await lab.RunAsync("h1", $"{Life.Kubectl} get node h2 -o 'jsonpath={{..capacity.pods}}'"));
        await cluster.SucceedsAsync("clean", "--node", hosts[1].Address, "--yes");
        await cluster.HasSurvivedAsync();

        Task ShapeAsync(string host, string shape, string action) =>
            Shell.RunAsync(
                Path.Combine(Repository.Root, "lab", "hosts"),
                ["exec", host, "bash", "-c", File.ReadAllText(Path.Combine(Repository.Root, "lab", "real", "shapes", shape)), "_", action],
                ForeignCluster.Limit
            );
    }
}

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

        await JoinAsync("h3", "100.64.9.0/24", "join", "--node", hosts[2].Address, "--yes");
        await lab.RunAsync(
            "h1",
            $"""
            k="{Life.Kubectl} -n kube-system" others=-lkubernetes.io/hostname!=h3
            $k cordon $others; $k delete pods -l {ClusterUse.Dns}; $k rollout status deployment/coredns; $k uncordon $others
            """
        );
        Assert.Equal(["h3", "h3"], await ClusterUse.NodesWithAsync(lab, "h1", ClusterUse.Dns));
        await scenario.DoAsync(
            new UpgradeCluster(cluster.User.Id, [(await UpgradeLab.RegisterAsync(scenario, next)).Id])
            {
                Accepted = ["image-repository:mirror.lab.test/google_containers"],
            },
            ForeignCluster.Limit
        );
        await OwnersEdits.AreNoneAsync(scenario, cluster.User.Id);
        Assert.DoesNotContain("allocate-node-cidrs", await lab.RunAsync("h1", "pgrep -ax kube-controller"), StringComparison.Ordinal);

        await JoinAsync("h2", "100.64.8.0/24", "rebuild", "h2", "--yes");
        Assert.Equal("200", await lab.RunAsync("h1", $"{Life.Kubectl} get node h2 -o 'jsonpath={{..capacity.pods}}'"));
        await cluster.SucceedsAsync("clean", "--node", hosts[1].Address, "--yes");
        await cluster.HasSurvivedAsync();

        // The lab's pod network hands out no addresses itself. A Node accepts a range only while it has none.
        async Task JoinAsync(string node, string range, params string[] command)
        {
            var patch = $"{Life.Kubectl} patch node {node} -p 'spec: {{podCIDR: {range}}}'";
            await lab.RunAsync("h1", $"systemd-run -q sh -c \"until {patch}; do sleep 3; done\"");
            await cluster.SucceedsAsync(command);
        }

        Task ShapeAsync(string host, string shape, string action) =>
            Shell.RunAsync(
                Path.Combine(Repository.Root, "lab", "hosts"),
                ["exec", host, "bash", "-c", File.ReadAllText(Path.Combine(Repository.Root, "lab", "real", "shapes", shape)), "_", action],
                ForeignCluster.Limit
            );
    }
}

using Bunit;
using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Packages;
using ClusterPanel.Web.Components.Pages.Clusters;
using ClusterPanel.Web.Tests.Fakes;

namespace ClusterPanel.Web.Tests.Pages;

public sealed class UpgradePageTests : WebTestContext
{
    [Fact]
    public async Task Page_NoNewerPackage_LeadsToThePackages()
    {
        var page = await OpenAsync();

        await UntilAsync(() => Assert.Contains("No newer package", page.Markup, StringComparison.Ordinal));
        Assert.Equal("/packages", Button(page, "Register a package").GetAttribute("href"));
    }

    [Fact]
    public async Task Build_OneVersionOfTheWayIsRegistered_OrdersTheOthersLikeTheClustersPackage()
    {
        Reader.Running = Reader.Running! with { Version = KubernetesVersion.Parse("v1.33.4") };
        var page = await OpenAsync("v1.35.1");
        await UntilAsync(() => Assert.Equal(6, page.FindAll("table[aria-label='Packages to build'] button").Count));

        await page.InvokeAsync(() => page.Find("[aria-label='Build for 1.36']").ClickAsync(new()));

        Assert.Equal(["1.34", "1.36"], Builds.Orders.Select(o => o.Version));
        Assert.All(Builds.Orders, o => Assert.Equal(Packages.Packages[0].Id, o.BasedOn));
    }

    [Fact]
    public async Task Page_WorkerIsOlder_OffersTheCurrentVersionForIt()
    {
        Reader.Nodes.Add(new NodeState("worker1", NodeRole.Worker, true, "v1.19.16", "10.0.0.21", null, true));

        var page = await OpenAsync("v1.21.2");

        await UntilAsync(() =>
            Assert.Equal(
                ["Upgrades the nodes that are still older", "v1.20.2 → v1.21.2"],
                page.FindAll("table[aria-label=Versions] tbody tr").Select(r => r.Children[1].TextContent)
            )
        );
    }

    // The first master has upgraded the cluster's configuration, but the panel stores a version only when all nodes have it.
    [Fact]
    public async Task Page_LastUpgradeHasFailed_OffersToCompleteIt()
    {
        Reader.Running = Reader.Running! with { Version = KubernetesVersion.Parse("v1.21.2") };
        Reader.Nodes.Add(new NodeState("worker1", NodeRole.Worker, true, "v1.20.2", "10.0.0.21", null, true));

        var page = await OpenAsync("v1.21.2", "v1.22.17");

        await UntilAsync(() =>
            Assert.Equal(
                ["Upgrades the nodes that are still older", "v1.21.2 → v1.22.17"],
                page.FindAll("table[aria-label=Versions] tbody tr").Select(r => r.Children[1].TextContent)
            )
        );
        Assert.Contains("The cluster runs v1.21.2.", page.Markup, StringComparison.Ordinal);
    }

    // Kubernetes 1.22 removes an API that 1.21 still has.
    [Fact]
    public async Task Choose_VersionAfterTheNext_ShowsTheChecksOfBoth()
    {
        var page = await OpenAsync("v1.21.2", "v1.22.17");
        await UntilAsync(() =>
            Assert.Contains("v1.20.2 → v1.21.2 → v1.22.17", page.Find("table[aria-label=Versions]").TextContent, StringComparison.Ordinal)
        );

        await page.InvokeAsync(() => page.FindAll("input[name=target]")[1].Change(true));

        await UntilAsync(() =>
            Assert.Contains(
                "Ingress default/web (extensions/v1beta1)",
                page.Find("table[aria-label='Upgrade checks']").TextContent,
                StringComparison.Ordinal
            )
        );
        Assert.Single(page.FindAll("table[aria-label='Upgrade checks'] strong"), s => s.TextContent == "Removed APIs");
        // It passes for the first version, and is checked for the second one after that upgrade.
        var skew = page.FindAll("table[aria-label='Upgrade checks'] tbody tr")
            .Single(r => r.QuerySelector("strong")!.TextContent == "Version skew");
        Assert.Equal("Not checked", skew.QuerySelector(".status")!.TextContent.Trim());
    }

    [Fact]
    public async Task Choose_HostsHaveCgroupV1_CanBeAllowed()
    {
        Reader.Running = Reader.Running! with { Version = KubernetesVersion.Parse("v1.34.0") };
        var page = await OpenAsync("v1.35.0");
        await UntilAsync(() => page.Find("table[aria-label='Upgrade checks']"));
        foreach (var host in await Hosts.ListAsync(Token))
        {
            Sessions.Extra[host.Address] = "cgroup tmpfs";
        }

        await ClickAsync(page, "Check again");
        await UntilAsync(() => Assert.Contains("Failed", CgroupCheck(), StringComparison.Ordinal));

        await page.InvokeAsync(() => Field(page, "Hosts with cgroup v1").Change(bool.TrueString));

        await UntilAsync(() => Assert.Contains("The cluster allows cgroup v1", CgroupCheck(), StringComparison.Ordinal));

        string CgroupCheck() =>
            page.FindAll("table[aria-label='Upgrade checks'] tbody tr")
                .Single(r => r.QuerySelector("strong")!.TextContent == "cgroup")
                .TextContent;
    }

    [Fact]
    public async Task Accept_OnlyRiskOfACheck_MakesItAWarning()
    {
        var page = await OpenAsync("v1.21.2");
        await UntilAsync(() => page.Find("table[aria-label='Upgrade checks']"));
        var others = Sessions.Respond;
        Sessions.Respond = (host, command, stop) =>
            command.Summary.Code == "Upgrades.ReadImmovablePods" ? Answer("alone shop/shell\n") : others(host, command, stop);
        await ClickAsync(page, "Check again");
        await UntilAsync(() => Assert.Equal(Verdict.Failed, Drain()));

        await page.InvokeAsync(() => page.Find("[aria-label=Risks] input").Change(true));

        await UntilAsync(() => Assert.Equal(Verdict.Warning, Drain()));

        Verdict Drain() => page.FindComponent<UpgradeChecksTable>().Instance.Findings.Single(f => f.Check.Key == "drain").Verdict;
    }

    [Fact]
    public void Checks_OneFailed_ShowValueLimitReasonAndWayOut()
    {
        IReadOnlyList<Finding> findings =
        [
            new Check("removed-apis", "Removed APIs", "They would be lost.").Found("7 objects", "0 objects").Fails("Delete them.") with
            {
                Items = [.. Enumerable.Range(1, 7).Select(i => $"PodSecurityPolicy policy{i}")],
            },
            new Check("etcd-members", "etcd members", "etcd needs a majority.").Found("3 healthy"),
        ];

        var table = Render<UpgradeChecksTable>(p => p.Add(c => c.Findings, findings));

        Assert.Contains("One check prevents the upgrade.", table.Markup, StringComparison.Ordinal);
        var rows = table.FindAll("tbody tr").Select(r => r.TextContent).ToList();
        string[] shown = ["Removed APIs", "They would be lost.", "Failed", "7 objects", "0 objects", "Delete them.", "policy5", "2 more"];
        Assert.All(shown, text => Assert.Contains(text, rows[0], StringComparison.Ordinal));
        Assert.DoesNotContain("policy6", rows[0], StringComparison.Ordinal);
        Assert.Contains("Passed", rows[1], StringComparison.Ordinal);
    }

    [Fact]
    public void Checks_CheckedLater_HaveNotPassed()
    {
        IReadOnlyList<Finding> findings = [new Check("etcd-version", "etcd version", "etcd skips no version.").Skipped("later")];

        var table = Render<UpgradeChecksTable>(p => p.Add(c => c.Findings, findings));

        Assert.Equal("Not checked", table.Find(".status").TextContent.Trim());
        Assert.Contains("tone-idle", table.Find(".status").ClassName, StringComparison.Ordinal);
    }

    [Fact]
    public void Checks_OnlyWarnings_DoNotPreventTheUpgrade()
    {
        IReadOnlyList<Finding> findings =
        [
            new Check("disk", "Free disk space", "Images need it.").Found("9 GB", "10 GB").Warns("Free some."),
        ];

        var table = Render<UpgradeChecksTable>(p => p.Add(c => c.Findings, findings));

        Assert.Contains("The upgrade can start.", table.Markup, StringComparison.Ordinal);
    }

    // The page of a cluster with Kubernetes 1.20.2, and packages of other versions.
    private async Task<IRenderedComponent<UpgradePage>> OpenAsync(params string[] versions)
    {
        var cluster = await AddReadyClusterAsync();
        foreach (var version in versions)
        {
            await Packages.AddAsync(Package(version), Samples.Seeded, Token);
        }

        var others = Sessions.Respond;
        Sessions.Respond = (host, command, stop) =>
            command.Summary.English switch
            {
                "Read the version and readiness of every node" => Answer("master1 v1.20.2 True\n"),
                "Read etcd's members with their health, alarms and versions" => Answer(Sessions.Etcd),
                "Read the configurations of kubeadm, kubelet and kube-proxy in the cluster" => Answer("kind: ClusterConfiguration\n"),
                var summary when summary.StartsWith("Find objects that were applied with", StringComparison.Ordinal) => Answer(
                    "extensions/v1beta1 Ingress default/web\n"
                ),
                _ => others(host, command, stop),
            };
        return Render<UpgradePage>(p => p.Add(c => c.Id, cluster.Id));
    }

    private static Task<CommandResult> Answer(string output) => Task.FromResult(FakeSessions.Ok(output));

    private static OfflinePackage Package(string version)
    {
        var sample = Samples.Package();
        return new()
        {
            FileName = $"kube-{version}.tar.gz",
            Path = sample.Path,
            Size = sample.Size,
            Sha256 = sample.Sha256,
            Manifest = sample.Manifest with { Version = KubernetesVersion.Parse(version) },
        };
    }
}

using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Plans;
using ClusterPanel.Core.Preflight;

namespace ClusterPanel.Core.Tests.Changes;

/// <summary>The nodes have 10.0.0.11 to 10.0.0.15 in a /24, and the free hosts 10.0.0.16 to 10.0.0.18.</summary>
public sealed class LoadBalancerIpsTests
{
    private const string Free = "10.0.0.200-10.0.0.220";
    private const string Installed = "managers clusterpanel controller\n";

    private readonly OfflinePackage _package = Samples.OtherPackage(Samples.OldVersion, m => m with { AddOns = [new("metallb", [])] });
    private readonly ClusterChangeBench _bench = new();

    [Theory]
    [InlineData("10.0.0.200-220", "no range")]
    [InlineData("127.0.0.0/30", "no range")]
    [InlineData("100.64.0.0/30", "Pod CIDR")]
    [InlineData("10.96.0.5", "Service CIDR")]
    [InlineData("10.0.0.100", "floating IP")]
    [InlineData("10.0.0.101", "gateway IP")]
    [InlineData("10.0.0.14-10.0.0.20", "Host h4 has 10.0.0.14")]
    [InlineData($"{Free} 10.0.0.220", "another range")]
    public void Check_RangeIsNotFree_SaysWhy(string ranges, string why)
    {
        var spec = Samples.Spec() with { FloatingIp = "10.0.0.100", GatewayIp = "10.0.0.101", LoadBalancerIps = ranges.Split(' ') };

        Assert.Contains(why, Assert.Single(SettingsRules.Check(spec)).Message.English, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false, 1)]
    [InlineData(true, 0)]
    public void Check_OnlyMasters_NeedsWorkloadsOnThem(bool onMasters, int errors) =>
        Assert.Equal(
            errors,
            SettingsRules.Check(Samples.Spec(workers: 0) with { WorkloadsOnMasters = onMasters, LoadBalancerIps = [Free] }).Count
        );

    [Theory]
    [InlineData("10.0.1.200-10.0.1.220", "", "in no subnet .* 10.0.0.0/24")]
    [InlineData("10.0.0.17", "", "Host h7 has")]
    [InlineData(Free, "managers helm\n", "has not installed")]
    public async Task Change_ClusterOrHostsDoNotSuit_NamesTheField(string range, string live, string why)
    {
        Respond(live);

        var error = Assert.Single((await Assert.ThrowsAsync<InvalidInputException>(() => _bench.PlanAsync(Change(range)))).Errors);

        Assert.Equal("loadBalancerIps", error.Field);
        Assert.Matches(why, error.Message.English);
    }

    [Theory]
    [InlineData(null, "--arch amd64")]
    [InlineData("{}", "--like /\\S+.tar.gz")]
    public void CheckPackage_WithoutMetalLb_PrintsTheCommandThatBuildsOne(string? parts, string contents)
    {
        var package = Samples.OtherPackage("v1.34.3", m => m with { PartsJson = parts });

        var error = Assert.Single(LoadBalancerRules.CheckPackage(package, isRunning: true));

        Assert.Matches($"clusterpanel package build {contents} --version 1.34.3 --add-on metallb.*add-ons metallb", error.Message.English);
    }

    [Fact]
    public void Creation_WithRanges_AppliesMetalLbAndThenItsPool()
    {
        var creation = new ClusterSpecBench { Request = { Settings = new() { LoadBalancerIps = [Free] } } };

        var spec = ClusterSpecBuilder.Build(creation.Request, creation.Hosts, _package, []);

        Assert.Equal(
            ["add-on", "address-pool"],
            CreateClusterPlan.Build(new(Samples.ClusterId, spec, _package)).Stages.TakeLast(2).Select(s => s.Step)
        );
        creation.Fails("loadBalancerIps");
    }

    [Fact]
    public async Task Change_FirstRangesInIpvsMode_ConfiguresKubeProxyBeforeItInstallsMetalLb()
    {
        _bench.Packages.Packages.Add(_package);
        _bench.Cluster.Spec = _bench.Cluster.Spec with { PackageId = _package.Id, KubeProxyMode = KubeProxyMode.Ipvs };
        Respond("");

        var plan = await _bench.PlanAsync(Change(Free));

        string[] order = ["configure-kube-proxy-h1", "add-on-1", "address-pool-of-settings", "store-settings"];
        Assert.Equal(order, plan.Stages.Select(s => s.Key).Intersect(order));
        Assert.Equal("metallb", Assert.Single(plan.Spec.AddOns!).Name);
        Assert.Matches("strictARP: true", InitConfiguration.Text(plan.Spec, plan.Spec.Members[0], _package.Manifest));
    }

    [Theory]
    [InlineData("10.0.0.200-10.0.0.210", "service shop/db 10.0.0.215\n", "load-balancer-ips-in-use")]
    [InlineData(null, "service shop/db 10.0.0.200\n", "load-balancer-ips-in-use")]
    [InlineData("10.0.0.200-10.0.0.210", "range 10.0.0.230 - 10.0.0.231\n", "load-balancer-pool-edited")]
    [InlineData("10.0.0.200-10.0.0.210", "service shop/db 10.0.0.210\nservice own/pool 10.0.0.99\nservice shop/pending \n", null)]
    public async Task Change_RemovesAddresses_IsARiskIfTheyAreUsedOrTheOwners(string? range, string live, string? risk)
    {
        _bench.Cluster.Spec = _bench.Cluster.Spec with { AddOns = [new("metallb", [])], LoadBalancerIps = [Free] };
        Respond($"{Installed}range {Free}\n{live}");

        var refusal = (ConflictException?)await Record.ExceptionAsync(() => _bench.PlanAsync(Change(range)));
        var plan = await _bench.PlanAsync(Change(range) with { Accepted = risk is null ? [] : [risk] });

        Assert.Equal(risk, refusal?.Risks.Single().Name);
        Assert.Equal(["address-pool-of-settings", "store-settings"], plan.Stages.Select(s => s.Key).TakeLast(2));
        Assert.DoesNotContain(plan.Stages, s => s.Step == "add-on");
    }

    [Fact]
    public async Task OtherChanges_TakeAnAddressOfARange_AreRefused()
    {
        _bench.Cluster.Spec = _bench.Cluster.Spec with { LoadBalancerIps = ["10.0.0.16-10.0.0.30"] };
        ClusterChange[] changes =
        [
            new AddNodes(Samples.ClusterId, [], [Samples.HostId(6)]),
            new ChangeFloatingIp(Samples.ClusterId, "10.0.0.30"),
        ];

        await Assert.AllAsync(changes, async change =>
            Assert.Matches(
                "for LoadBalancer Services",
                (await Assert.ThrowsAsync<InvalidInputException>(() => _bench.PlanAsync(change))).Message
            )
        );
    }

    private static ChangeSettings Change(string? range) =>
        new(Samples.ClusterId, new ClusterSettings { LoadBalancerIps = range is null ? null : [range] });

    private void Respond(string live) =>
        _bench.Sessions.Respond = (_, command, _) =>
            Task.FromResult(FakeSessions.Ok(command.Script == LoadBalancerUse.Script ? live : _bench.Etcd));
}

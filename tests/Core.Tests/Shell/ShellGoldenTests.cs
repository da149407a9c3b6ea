using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.LoadBalancing;

namespace ClusterPanel.Core.Tests.Shell;

public sealed class ShellGoldenTests
{
    [Theory]
    [InlineData("fence")]
    [InlineData("fence-take-over")]
    [InlineData("detached-start")]
    [InlineData("detached-follow")]
    [InlineData("detached-ends")]
    [InlineData("detached-stop")]
    [InlineData("detached-forget")]
    [InlineData("detached-list")]
    [InlineData("facts")]
    [InlineData("health-etcd")]
    [InlineData("health-lost-masters")]
    [InlineData("health-master")]
    [InlineData("health-worker")]
    [InlineData("etcd-disk")]
    [InlineData("evidence")]
    [InlineData("fix-host")]
    [InlineData("fix-host-undo")]
    [InlineData("hosts-keeper")]
    [InlineData("load-balancer")]
    [InlineData("load-balancer-rules")]
    [InlineData("install-public-key")]
    [InlineData("node-network")]
    [InlineData("preflight-network")]
    [InlineData("reconfigure-containerd")]
    [InlineData("reconfigure-containerd-undo")]
    [InlineData("install-conntrack")]
    [InlineData("set-containerd-aside")]
    [InlineData("set-containerd-aside-undo")]
    [InlineData("install-debs")]
    [InlineData("install-debs-undo")]
    [InlineData("install-rpms")]
    [InlineData("install-rpms-undo")]
    [InlineData("start-docker")]
    [InlineData("start-docker-undo")]
    public void Text_EachPart_MatchesTheGoldenFile(string name) => Golden.Match(name, ShellTexts.All[name]);

    [Fact]
    public void UnitText_OfTheLoadBalancer_MatchesTheGoldenFile() => Golden.Match("load-balancer.unit", ApiLoadBalancer.UnitText);

    [Fact]
    public void UnitTexts_OfTheHostsFile_MatchTheGoldenFiles() =>
        Golden.Match("hosts-keeper.units", HostsFile.UnitText + HostsFile.PathUnitText);

    // SELinux does not let systemd execute a file that is not in a folder for programs.
    [Fact]
    public void UnitTexts_ScriptsOfThePanel_AreRunByAShell()
    {
        var started = (ApiLoadBalancer.UnitText + HostsFile.UnitText)
            .Split('\n')
            .Where(l => l.StartsWith("ExecStart", StringComparison.Ordinal))
            .ToList();

        Assert.Equal(3, started.Count);
        Assert.All(started, l => Assert.Matches("^ExecStart(Pre)?=-?/bin/sh (-c '[^']*)?/usr/local/lib/clusterpanel/", l));
    }

    [Theory]
    [InlineData(LoadBalancerKind.Nftables)]
    [InlineData(LoadBalancerKind.Ipvs)]
    public void Configuration_EachKind_MatchesTheGoldenFile(LoadBalancerKind kind)
    {
        var worker = Samples.Member(4, NodeRole.Worker, kind);

        Golden.Match($"load-balancer.conf.{kind.ToString().ToLowerInvariant()}", ApiLoadBalancer.Configuration(Samples.Spec(), worker));
    }
}

using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Preflight;
using static ClusterPanel.Core.Tests.Preflight.CheckBench;

namespace ClusterPanel.Core.Tests.Preflight;

public sealed class DistributionPackagesTests
{
    [Theory]
    [InlineData("apt-get dpkg", "--force-confold install conntrack tar\n")]
    [InlineData("dnf yum", "dnf -y --setopt=install_weak_deps=False install conntrack-tools tar ")]
    [InlineData("yum", "yum -y install conntrack-tools tar ")]
    [InlineData("apt-get zypper", "zypper --non-interactive install --no-recommends conntrack-tools tar ")]
    public void Tools_EachPackageManager_InstallsWhatHostAndPackageLack(string managers, string command)
    {
        var facts = Samples.Facts(1) with { Commands = ["iptables", .. managers.Split(' ')] };

        var fix = Assert.Single(Judge(new ToolsCheck(), facts, NodeRole.Worker, null, "curl").Commands);

        Assert.Contains(command, fix.Script);
        Assert.Contains(fix, new ToolsCheck().Fixes(Samples.Host(1), facts));
    }

    [Fact]
    public void Tools_NoPackageManager_OnlyAdvises()
    {
        var result = Judge(new ToolsCheck(), Samples.Facts(1) with { Commands = ["curl"] }, NodeRole.Worker);

        Assert.Empty(result.Commands);
        Assert.Contains("has conntrack (--include)", result.Fix?.English);
    }

    [Theory]
    [InlineData(null, true, "3.10.0", "yum", "ipvsadm")]
    [InlineData(null, false, "5.14.0", "yum", "nftables")]
    [InlineData(LoadBalancerKind.Nftables, true, "5.14.0", "yum", "nftables")]
    [InlineData(LoadBalancerKind.Ipvs, false, "5.14.0", "yum", null)]
    [InlineData(null, false, "3.10.0", "yum", null)]
    [InlineData(null, false, "5.14.0", "yum nft", null)]
    public void LoadBalancer_Missing_IsInstalledIfTheKernelCanHaveIt(
        LoadBalancerKind? requested,
        bool ipvs,
        string kernel,
        string commands,
        string? package
    )
    {
        var facts = Samples.Facts(1) with { HasIpvs = ipvs, HasNftables = false, Kernel = kernel, Commands = commands.Split(' ') };

        var fixes = Judge(new LoadBalancerCheck(), facts, NodeRole.Worker, requested).Commands;

        Assert.Equal(package, fixes.SingleOrDefault()?.Script.Split("yum -y install ")[1].Split(' ')[0]);
        Assert.Empty(fixes.Except(new LoadBalancerCheck().Fixes(Samples.Host(1), facts)));
    }
}

using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Preflight;

namespace ClusterPanel.Core.Tests.Preflight;

public sealed class CgroupCheckTests
{
    [Theory]
    [InlineData("v1.18.20", 1, false, Verdict.Ok)]
    [InlineData("v1.18.20", 2, false, Verdict.Failed)]
    [InlineData("v1.34.0", 1, false, Verdict.Ok)]
    [InlineData("v1.34.0", 2, false, Verdict.Ok)]
    [InlineData("v1.35.0", 1, false, Verdict.Failed)]
    [InlineData("v1.35.0", 1, true, Verdict.Warning)]
    [InlineData("v1.35.0", 2, false, Verdict.Ok)]
    [InlineData("v1.99.0", 1, true, Verdict.Failed)]
    [InlineData("v1.99.0", 2, false, Verdict.Ok)]
    public void Judge_EachVersion_FollowsItsKubelet(string version, int cgroup, bool allowed, Verdict expected)
    {
        var result = Judge(Samples.Facts(1) with { CgroupVersion = cgroup }, version, allowed);

        Assert.Equal((expected, $"v{cgroup}"), (result.Verdict, result.Measured));
        Assert.Equal(expected == Verdict.Ok, result.Fix is null);
    }

    [Theory]
    [InlineData("6.1.0-28-amd64", "update-grub", "in GRUB_CMDLINE_LINUX in /etc/default/grub, run update-grub")]
    [InlineData("5.14.0-503.el9.x86_64", "grubby", "run grubby --update-kernel=ALL --args=systemd.unified_cgroup_hierarchy=1")]
    [InlineData("4.18.0-553.el8_10.x86_64", "grubby", "run grubby --update-kernel=ALL")]
    [InlineData("5.14.21-150500.55.88-default", "", "in its boot loader")]
    [InlineData("3.10.0-1160.el7.x86_64", "grubby", "too old for cgroup v2")]
    [InlineData("4.19.0-27-amd64", "update-grub", "too old for cgroup v2")]
    [InlineData("unknown", "", "in its boot loader")]
    public void Judge_CgroupV1_SaysHowThisSystemGetsV2(string kernel, string command, string way)
    {
        var facts = Samples.Facts(1) with { CgroupVersion = 1, Kernel = kernel, Commands = [command] };

        Assert.Contains(way, Judge(facts, "v1.37.0").Fix?.English, StringComparison.Ordinal);
        Assert.Contains(way, Judge(facts, "v1.37.0", allowed: true).Fix?.English, StringComparison.Ordinal);
        Assert.Contains(way, Judge(facts, "v1.99.0").Fix?.English, StringComparison.Ordinal);
    }

    [Fact]
    public void Mixed_HostsOfBothKinds_NamesThoseWithV1()
    {
        var hosts = Enumerable.Range(1, 5).Select(Samples.Host).ToList();
        Assert.Null(CgroupCheck.Mixed(Samples.Spec().Members, hosts));

        hosts[1].Facts = hosts[1].Facts! with { CgroupVersion = 1 };
        hosts[4].Facts = hosts[4].Facts! with { CgroupVersion = 1 };

        Assert.StartsWith("h2, h5: cgroup v1.", CgroupCheck.Mixed(Samples.Spec().Members, hosts)?.English, StringComparison.Ordinal);
        Assert.Null(CgroupCheck.Mixed(Samples.Spec().Members.Where(m => m.HostName is "h2" or "h5"), hosts));
    }

    [Fact]
    public void Request_ClusterThatAllowsCgroupV1_AllowsItForNewNodes() =>
        Assert.True(new ClusterRequest(Samples.Spec() with { AllowsCgroupV1 = true }).Settings.AllowsCgroupV1);

    private static Finding Judge(HostFacts facts, string version, bool allowed = false) =>
        new CgroupCheck().Judge(
            new PreflightSubject(
                Samples.Host(1),
                facts,
                NodeRole.Worker,
                Samples.Package(version),
                new ClusterRequest { Settings = new() { AllowsCgroupV1 = allowed } },
                []
            )
        );
}

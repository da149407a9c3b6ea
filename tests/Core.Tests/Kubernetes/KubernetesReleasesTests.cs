using System.Runtime.CompilerServices;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Tests.Kubernetes;

public sealed class KubernetesReleasesTests
{
    private static readonly KubernetesRelease Newest = KubernetesReleases.All[^1];

    [Fact]
    public void All_MinorVersions_AreCompleteAndInOrder()
    {
        Assert.Equal(Enumerable.Range(14, KubernetesReleases.All.Count), KubernetesReleases.All.Select(r => r.Minor));
        Assert.All(KubernetesReleases.All, r => Assert.Equal(0, r.Images[0].Patch));
        var ends = KubernetesReleases.All.Select(r => r.SupportEnds).OfType<DateOnly>().ToList();
        Assert.Equal(ends.Order(), ends);
        Assert.InRange(ends.Count, KubernetesReleases.All.Count - 1, KubernetesReleases.All.Count);
    }

    [Theory]
    [InlineData("v1.20.2", 20)]
    [InlineData("v1.37.0-rc.1", 37)]
    [InlineData("v1.2.0", 14)]
    public void Release_KnownVersion_IsItsRowOrTheOldest(string version, int minor)
    {
        Assert.Equal(minor, Release(version).Minor);
        Assert.Null(KubernetesReleases.Notice(KubernetesVersion.Parse(version)));
    }

    [Theory]
    [InlineData("v1.99.1")]
    [InlineData("v2.0.0")]
    public void Release_VersionIsNewerThanTheTable_HasTheNewestRulesAndANotice(string version)
    {
        var release = Release(version);

        Assert.Equal(
            (Newest.Minor, Newest.KubeadmApi, Newest.HostCommands, Newest.OldestContainerd),
            (release.Minor, release.KubeadmApi, release.HostCommands, release.OldestContainerd)
        );
        Assert.Equal((CgroupSupport.OnlyV2, null), (release.Cgroups, release.SupportEnds));
        Assert.Contains($"installs {version} by the same rules", KubernetesReleases.Notice(KubernetesVersion.Parse(version))?.English);
    }

    [Theory]
    [InlineData("v1.17.17", "ip, iptables, mount, nsenter")]
    [InlineData("v1.31.0", "conntrack, ip, iptables, mount, nsenter")]
    [InlineData("v1.32.0", "ip, iptables, mount, nsenter")]
    [InlineData("v1.33.0", "cp, losetup, mount")]
    public void HostCommands_EachVersion_AreThoseOfKubeadmsPreflight(string version, string commands) =>
        Assert.Equal(commands, string.Join(", ", Release(version).HostCommands.Order()));

    [Theory]
    [InlineData("v1.18.20", CgroupSupport.OnlyV1)]
    [InlineData("v1.19.0", CgroupSupport.Both)]
    [InlineData("v1.34.9", CgroupSupport.Both)]
    [InlineData("v1.35.0", CgroupSupport.V1IfAllowed)]
    [InlineData("v1.38.0", CgroupSupport.V1IfAllowed)]
    public void Cgroups_EachVersion_AreThoseOfKubelet(string version, CgroupSupport expected) =>
        Assert.Equal(expected, Release(version).Cgroups);

    [Theory]
    [InlineData("v1.25.16", "1.3", "2.0")]
    [InlineData("v1.26.0", "1.6", null)]
    [InlineData("v1.38.0", "2.0", null)]
    public void Containerd_EachVersion_SpeaksKubeletsInterface(string version, string oldest, string? unusable) =>
        Assert.Equal(
            (oldest, unusable),
            (Release(version).OldestContainerd.ToString(), Release(version).FirstUnusableContainerd?.ToString())
        );

    // The simulator has its own table, so that a wrong row in one is found by the other.
    [Fact]
    public void Images_EachVersion_AreThoseOfTheSimulator()
    {
        var rows = File.ReadLines(SimulatorVersions()).Where(l => l[0] != '#').Select(l => l.Split(' ')).ToList();

        Assert.Equal(KubernetesReleases.All.Where(r => r.Minor >= 16).Select(r => $"1.{r.Minor}"), rows.Select(r => r[0]));
        Assert.All(rows, r => Assert.Contains((r[1], r[2], r[3]), Release(r[0] + ".0").Images.Select(i => (i.Pause, i.Etcd, i.CoreDns))));
    }

    [Theory]
    [InlineData("v1.32.9", "iptables, IPVS", false)]
    [InlineData("v1.33.0", "iptables, IPVS, nftables", false)]
    [InlineData("v1.38.0", "iptables, IPVS, nftables", true)]
    [InlineData("v1.39.0", "iptables, IPVS, nftables", true)]
    [InlineData("v1.40.0", "iptables, nftables", true)]
    public void KubeProxyModes_EachVersion_AreTheStableOnes(string version, string modes, bool endOfIpvs) =>
        Assert.Equal(
            (modes, endOfIpvs),
            (string.Join(", ", Release(version).KubeProxyModes.Select(m => m.Text())), Release(version).DeprecatesIpvs)
        );

    [Fact]
    public void Removed_FlagGateAndApi_AreMissingFromTheirVersionOn()
    {
        var (before, after) = (Release("v1.34.9"), Release("v1.35.0"));

        Assert.False(before.HasRemovedFlag("pod-infra-container-image"));
        Assert.True(after.HasRemovedFlag("pod-infra-container-image") && after.HasRemovedFlag("network-plugin"));
        Assert.False(after.HasRemovedFlag("node-ip"));
        Assert.True(
            Release("v1.26.0").HasRemovedGate("DynamicKubeletConfig") && !Release("v1.25.0").HasRemovedGate("DynamicKubeletConfig")
        );
        Assert.True(
            Release("v1.37.0").HasRemovedApi("kubeadm.k8s.io/v1beta3") && !Release("v1.36.0").HasRemovedApi("kubeadm.k8s.io/v1beta3")
        );
    }

    [Fact]
    public void KubeadmApi_EachVersion_IsNotOneThatItHasRemoved() =>
        Assert.All(KubernetesReleases.All, r => Assert.False(r.HasRemovedApi("kubeadm.k8s.io/" + r.KubeadmApi)));

    [Fact]
    public void Notes_OfAPackageNewerThanThePanel_BeginWithTheNotice() =>
        Assert.Equal([KubernetesReleases.Notice(KubernetesVersion.Parse("v1.99.0"))!.English], Samples.Package("v1.99.0").Notes);

    private static string SimulatorVersions([CallerFilePath] string here = "") =>
        Path.GetFullPath(Path.Combine(here, "..", "..", "..", "..", "lab", "simulator", "versions"));

    private static KubernetesRelease Release(string version) => KubernetesVersion.Parse(version).Release;
}

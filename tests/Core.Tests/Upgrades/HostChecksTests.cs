using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Upgrades;

namespace ClusterPanel.Core.Tests.Upgrades;

public sealed class HostChecksTests
{
    /// <summary>The facts of a node that can be upgraded.</summary>
    internal const string Facts = """
        hostname h4
        machine x86_64
        free /var/lib/clusterpanel 60000000
        free /var/lib/containerd 60000000
        free /var/lib/etcd 60000000
        free /etc/kubernetes 60000000
        size /var/lib/clusterpanel 90000000
        size /var/lib/containerd 90000000
        size /var/lib/etcd 90000000
        size /etc/kubernetes 90000000
        cgroup cgroup2fs
        runtime containerd 1.7.24 systemd
        end ok
        """;

    private const string KeepsImages = "threshold 100\n";

    private static readonly string[] None = [];

    [Fact]
    public async Task CheckAsync_SuitableHost_PassesEveryCheck()
    {
        var findings = await CheckAsync("v1.31.0", Facts);

        Assert.Equal(["cgroup", "container-runtime", "kubelet-flags", "disk", "certificates"], findings.Select(f => f.Check.Key));
        Assert.All(findings, f => Assert.Equal((false, (string?)null), (f.Blocks, f.Fix)));
        Assert.Equal(["v2", "containerd 1.7.24", "none", "57.2 GiB free", "none"], findings.Select(f => f.Measured));
    }

    [Theory]
    [InlineData("v1.31.4", "3.10.0-1160.el7.x86_64", false)]
    [InlineData("v1.32.3", "3.10.0-1160.el7.x86_64", true)]
    [InlineData("v1.33.4", "4.18.0-553.el8_10.x86_64", true)]
    [InlineData("v1.33.4", "6.1.0-18-amd64", false)]
    [InlineData("v1.34.3", "4.18.0-553.el8_10.x86_64", false)]
    public async Task CheckAsync_KernelWithWhichNoHostCanJoin_IsAWarning(string version, string kernel, bool warns)
    {
        var findings = await CheckAsync(version, $"kernel {kernel}\n{Facts}");

        Assert.Equal(warns, findings.Any(f => f is { Check.Key: "kernel", Fix: not null }));
        Assert.DoesNotContain(findings, f => f.Blocks);
    }

    [Theory]
    [InlineData("v1.34.0", false, false, false)]
    [InlineData("v1.35.0", false, true, true)]
    [InlineData("v1.35.0", true, false, true)]
    [InlineData("v1.39.0", true, true, true)]
    public async Task CheckAsync_CgroupV1_StopsKubeletFrom135(string version, bool isAllowed, bool blocks, bool hasFix)
    {
        var facts = Facts.Replace("cgroup2fs", "tmpfs", StringComparison.Ordinal);

        var found = Find("cgroup", await CheckAsync(version, facts, allowsCgroupV1: isAllowed));

        Assert.Equal(("v1", blocks, hasFix), (found.Measured, found.Blocks, found.Fix is not null));
    }

    // Nobody else needs a containerd that the panel has installed.
    [Theory]
    [InlineData("1.4.13", "runtime ours", "1.7.24", false)]
    [InlineData("1.4.13", "runtime ours", null, false)]
    [InlineData("1.4.13", "runtime ours", "1.5.9", true)]
    [InlineData("1.4.13", "", "1.7.24", true)]
    [InlineData("1.6.0", "", "1.7.24", false)]
    public async Task CheckAsync_ContainerdIsTooOldForTheNewKubelet_MustBeThePanelsOwn(
        string installed,
        string flags,
        string? offered,
        bool blocks
    )
    {
        var facts = Facts.Replace("1.7.24", installed, StringComparison.Ordinal);

        var found = Find("container-runtime", await CheckAsync("v1.26.0", facts, flags, containerd: offered));

        Assert.Equal(blocks, found.Blocks);
        Assert.Equal(blocks, found.Fix is not null);
    }

    [Fact]
    public async Task CheckAsync_Docker_StopsAt124()
    {
        var facts = Facts.Replace("containerd 1.7.24 systemd", "dockerd 19.03.15 running", StringComparison.Ordinal);

        Assert.True(Find("container-runtime", await CheckAsync("v1.24.0", facts, runtime: RuntimeKind.Docker)).Blocks);
        Assert.False(Find("container-runtime", await CheckAsync("v1.23.0", facts, runtime: RuntimeKind.Docker)).Blocks);
    }

    [Theory]
    [InlineData("--container-runtime=remote", "v1.26.0", null)]
    [InlineData("--container-runtime=remote", "v1.27.0", "/etc/default/kubelet: --container-runtime")]
    [InlineData("--container_runtime=remote", "v1.27.0", "/etc/default/kubelet: --container-runtime")]
    [InlineData("--node-ip=10.0.0.14", "v1.38.0", null)]
    [InlineData("--feature-gates=KubeletTracing=true,EphemeralContainers=true", "v1.26.0", null)]
    [InlineData(
        "--feature-gates=KubeletTracing=true,EphemeralContainers=true",
        "v1.27.0",
        "/etc/default/kubelet: --feature-gates=EphemeralContainers"
    )]
    public async Task CheckAsync_FlagOfSomebody_MustExistInTheNewVersion(string flag, string version, string? named)
    {
        var found = Find("kubelet-flags", await CheckAsync(version, Facts, $"runtime ours\nflag /etc/default/kubelet {flag}\n"));

        Assert.Equal(named is not null, found.Blocks);
        Assert.Equal(named is null ? None : [named], found.Items.Select(i => i.English));
    }

    // The host controls the names of the files.
    [Fact]
    public async Task CheckAsync_VeryManyRemovedFlags_NamesAHundred()
    {
        var flags = string.Concat(Enumerable.Range(1, 101).Select(i => $"flag /etc/{i} --container-runtime=remote\n"));

        Assert.Equal(100, Find("kubelet-flags", await CheckAsync("v1.27.0", Facts, flags)).Items.Count);
    }

    // The host has 5,859 MiB.
    [Theory]
    [InlineData(2000, false)]
    [InlineData(4000, true)]
    public async Task CheckAsync_OneDiskForAll_MustHoldArchiveFilesAndImages(int unpackedMiB, bool blocks)
    {
        var facts = Facts.Replace("60000000", "6000000", StringComparison.Ordinal);

        Assert.Equal(blocks, Find("disk", await CheckAsync("v1.31.0", facts, unpackedMiB: unpackedMiB, used: KeepsImages)).Blocks);
    }

    // 16.7 % of the disk are free, and the package takes 1.9 %.
    [Theory]
    [InlineData("", "85 %")]
    [InlineData("threshold 90\n", null)]
    [InlineData("package unpacked\nimages imported\n", null)]
    [InlineData("package unpacked\nimages imported\nthreshold 80\n", "80 %")]
    public async Task CheckAsync_KubeletWouldDeleteTheNewImages_BlocksAndNamesItsThreshold(string used, string? threshold)
    {
        var facts = Facts.Replace("60000000", "15000000", StringComparison.Ordinal);

        var disk = Find("disk", await CheckAsync("v1.31.0", facts, unpackedMiB: 700, used: used));

        Assert.Equal(threshold is not null, disk.Blocks);
        Assert.Matches(threshold ?? "^$", (disk.Fix ?? "").English);
    }

    [Fact]
    public async Task CheckAsync_PackagesFolderIsMountedNoexec_BlocksAndSaysHowToGoOn()
    {
        var disk = Find("disk", await CheckAsync("v1.31.0", Facts, used: "mounted noexec\n"));

        Assert.True(disk.Blocks);
        Assert.Contains("without noexec", disk.Fix?.English, StringComparison.Ordinal);
    }

    // The host has 5,859 MiB. Without the package, it needs 5,600 of them for files and images.
    [Theory]
    [InlineData(2800, "", false)]
    [InlineData(4000, "package unpacked\n", false)]
    [InlineData(4000, "images imported\n", false)]
    [InlineData(9000, "package unpacked\nimages imported\n", false)]
    [InlineData(2800, "etcd 512000\ncopies 0\n", true)]
    [InlineData(2000, "etcd 1024000\ncopies 0\n", true)]
    [InlineData(2000, "etcd 1024000\ncopies 1024000\n", false)]
    public async Task CheckAsync_HostHasThePackageOrEtcdsData_CountsWhatIsStillWritten(int unpackedMiB, string used, bool blocks)
    {
        var facts = Facts.Replace("60000000", "6000000", StringComparison.Ordinal);

        Assert.Equal(blocks, Find("disk", await CheckAsync("v1.31.0", facts, unpackedMiB: unpackedMiB, used: KeepsImages + used)).Blocks);
    }

    // The archive has 250 MiB. All directories are on one disk.
    [Theory]
    [InlineData(10, "270 MiB free")]
    [InlineData(700, "1.6 GiB free")]
    public async Task CheckAsync_NeededSpace_HasAUnitThatShowsANumber(int unpackedMiB, string limit) =>
        Assert.Equal(limit, Find("disk", await CheckAsync("v1.31.0", Facts, unpackedMiB: unpackedMiB, used: KeepsImages)).Limit);

    [Theory]
    [InlineData(-1, true, true)]
    [InlineData(10, false, true)]
    [InlineData(40, false, false)]
    public async Task CheckAsync_CertificateEndsSoon_WarnsAndStopsAfterIt(int days, bool blocks, bool hasFix)
    {
        var now = Samples.Now.AddYears(10).AddDays(-days);
        var certificates = $"file /etc/kubernetes/pki/ca.crt\n{Steps.TestCa.Pem}";

        var found = Find("certificates", await CheckAsync("v1.31.0", Facts, certificates: certificates, now: now));

        Assert.Equal((blocks, hasFix), (found.Blocks, found.Fix is not null));
        Assert.Equal("until 2036-01-02 UTC", found.Measured);
    }

    private static Finding Find(string check, IReadOnlyList<Finding> findings) => findings.Single(f => f.Check.Key == check);

    private static async Task<IReadOnlyList<Finding>> CheckAsync(
        string version,
        string facts,
        string flags = "runtime ours\n",
        string certificates = "",
        string used = "",
        string? containerd = "1.7.24",
        int unpackedMiB = 700,
        bool allowsCgroupV1 = false,
        RuntimeKind runtime = RuntimeKind.Containerd,
        DateTimeOffset? now = null
    )
    {
        var files = new Dictionary<string, long> { ["images/images.tar"] = unpackedMiB * 1048576L };
        var input = new PlanInput(
            Samples.ClusterId,
            Samples.Spec("v1.31.0") with
            {
                Version = KubernetesVersion.Parse(version),
                Runtime = runtime,
                AllowsCgroupV1 = allowsCgroupV1,
            },
            Samples.OtherPackage(version, m => m with { ContainerdVersion = containerd, Files = files })
        );
        return await HostChecks.CheckAsync(
            input,
            input.Spec.Members[3],
            command =>
                Task.FromResult(
                    FakeSessions.Ok(
                        command.Key switch
                        {
                            "facts" => facts,
                            "kubelet-flags" => flags,
                            "used-disk" => used,
                            _ => certificates,
                        }
                    )
                ),
            now ?? Samples.Now
        );
    }
}

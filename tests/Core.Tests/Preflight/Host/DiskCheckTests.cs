using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Preflight;
using static ClusterPanel.Core.Tests.Preflight.CheckBench;

namespace ClusterPanel.Core.Tests.Preflight;

public sealed class DiskCheckTests
{
    // The sample package: 250 MiB packed, 700 MiB unpacked.
    [Theory]
    [InlineData(949, 50_000, 50_000, Verdict.Failed)]
    [InlineData(950, 50_000, 50_000, Verdict.Warning)]
    [InlineData(50_000, 699, 50_000, Verdict.Failed)]
    [InlineData(50_000, 50_000, 349, Verdict.Failed)]
    [InlineData(10_240, 10_240, 10_239, Verdict.Warning)]
    [InlineData(10_240, 10_240, 10_240, Verdict.Ok)]
    public void Disk_FreeSpace_IsCheckedForThePackage(long panel, long containerd, long programs, Verdict expected) =>
        Verdicts(
            new DiskCheck(),
            Samples.Facts(1) with
            {
                FreeMiB = new Dictionary<string, long>
                {
                    ["/var/lib/clusterpanel"] = panel,
                    ["/var/lib/containerd"] = containerd,
                    ["/usr/bin"] = programs,
                },
            },
            expected,
            expected
        );

    // The sample package adds 950 MiB for the panel, 700 MiB of images and 350 MiB of programs to the same disk.
    [Theory]
    [InlineData(17_000, 100_000, 50, Verdict.Ok, "16.6 GiB free")]
    [InlineData(16_999, 100_000, 50, Verdict.Failed, "14 % free after the installation")]
    [InlineData(17_000, 100_000, 4, Verdict.Failed, "4 % of the inodes free")]
    public void Disk_NearlyFull_FailsBeforeKubeletEvictsPods(long free, long size, long inodes, Verdict expected, string measured)
    {
        string[] paths = ["/var/lib/clusterpanel", "/var/lib/containerd", "/var/lib/kubelet", "/usr/bin"];

        var result = Judge(
            new DiskCheck(),
            Samples.Facts(1) with
            {
                FreeMiB = paths.ToDictionary(p => p, _ => free),
                SizeMiB = paths.ToDictionary(p => p, _ => size),
                FreeInodes = paths.ToDictionary(p => p, _ => inodes),
            },
            NodeRole.Worker
        );

        Assert.Equal((expected, measured), (result.Verdict, result.Measured));
    }
}

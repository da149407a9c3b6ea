using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Preflight;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Tests.Steps;

public sealed class DataDirectoryTests
{
    private const string Large = "size 100000000\nfree 90000000\n";

    [Theory]
    [InlineData("/data", true)]
    [InlineData("/mnt/ssd-1/k8s", true)]
    [InlineData("/var/lib/data", true)]
    [InlineData("data", false)]
    [InlineData("/", false)]
    [InlineData("/data/../etc", false)]
    [InlineData("/my data", false)]
    [InlineData("/data\n", false)]
    [InlineData("/var/lib", false)]
    [InlineData("/var/lib/kubelet/x", false)]
    [InlineData("/tmp", false)]
    public void Check_Path_IsValidIfPlainAndOutsideTheFoldersThatMove(string path, bool isValid) =>
        Assert.Equal(isValid, !DataDirectory.Check(path).Any());

    [Theory]
    [InlineData(Large, Verdict.Ok, "")]
    [InlineData("missing /data", Verdict.Failed, "/data does not exist")]
    [InlineData(Large + "content /var/lib/etcd", Verdict.Failed, "/var/lib/etcd has content")]
    [InlineData(Large + "unfit noexec", Verdict.Failed, "(noexec)")]
    [InlineData(Large + "installed containerd", Verdict.Failed, "containerd is installed already")]
    [InlineData(Large + "root /", Verdict.Warning, "same disk as /")]
    [InlineData(Large + "once /data", Verdict.Warning, "/etc/fstab does not mount /data")]
    [InlineData("size 100000000\nfree 500000", Verdict.Failed, "/data")]
    public void Preflight_SmallRootDisk_JudgesTheDataDiskInstead(string output, Verdict expected, string fix)
    {
        var facts = Samples.Facts(1) with
        {
            FreeMiB = new Dictionary<string, long> { ["/usr/bin"] = 500, ["/var/lib/containerd"] = 500 },
        };
        var request = new ClusterRequest { Settings = new() { DataDirectory = "/data" } };
        var subject = new PreflightSubject(Samples.Host(1), facts, NodeRole.Worker, Samples.Package(), request, []);

        var finding = new DiskCheck().Judge(subject with { DataDisk = DataDisk.Parse("h1", "/data", output) });

        Assert.Equal(expected, finding.Verdict);
        Assert.Contains(fix, finding.Fix?.English ?? "", StringComparison.Ordinal);
    }

    [Fact]
    public void RunAsync_FolderHasContent_MountsNothing()
    {
        var bench = new StepBench("data-directory", "h1", spec => spec with { DataDirectory = "/data" });

        var error = bench.On("h1", "examine", Large + "content /var/lib/kubelet").RunFails();

        Assert.Contains("/var/lib/kubelet has content", error.Message, StringComparison.Ordinal);
        Assert.Empty(bench.Changes);
    }
}

using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Preflight;
using static ClusterPanel.Core.Tests.Preflight.CheckBench;

namespace ClusterPanel.Core.Tests.Preflight;

public sealed class OperatingSystemCheckTests
{
    [Theory]
    [InlineData(0, Verdict.Failed)]
    [InlineData(218, Verdict.Failed)]
    [InlineData(219, Verdict.Ok)]
    public void OperatingSystem_SystemdVersion_IsChecked(int version, Verdict expected) =>
        Verdicts(new OperatingSystemCheck(), Samples.Facts(1) with { SystemdVersion = version }, expected, expected);

    [Theory]
    [InlineData("v1.16.0", "6.1.0-18-amd64", Verdict.Ok)]
    [InlineData("v1.31.0", "4.18.0-553.el8_10.x86_64", Verdict.Ok)]
    [InlineData("v1.32.0", "4.18.0-553.el8_10.x86_64", Verdict.Failed)]
    [InlineData("v1.33.4", "4.18.0-553.el8_10.x86_64", Verdict.Failed)]
    [InlineData("v1.33.4", "4.19.0-27-amd64", Verdict.Ok)]
    [InlineData("v1.33.4", "unknown", Verdict.Ok)]
    [InlineData("v1.34.0", "4.18.0-553.el8_10.x86_64", Verdict.Ok)]
    public void OperatingSystem_Kernel_MustBeOneThatKubeadmAccepts(string version, string kernel, Verdict expected)
    {
        var facts = Samples.Facts(1) with { Kernel = kernel };

        var result = new OperatingSystemCheck().Judge(
            new PreflightSubject(Samples.Host(1), facts, NodeRole.Worker, Samples.Package(version), new ClusterRequest(), [])
        );

        Assert.Equal(expected, result.Verdict);
        Assert.Equal(
            expected == Verdict.Failed,
            result.Fix?.English.StartsWith($"kubeadm {version} refuses Linux before 4.19.", StringComparison.Ordinal) == true
        );
    }
}

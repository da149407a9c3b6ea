using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Preflight;
using static ClusterPanel.Core.Tests.Preflight.CheckBench;

namespace ClusterPanel.Core.Tests.Preflight;

public sealed class RuntimeCheckTests
{
    [Theory]
    [InlineData("containerd")]
    [InlineData("dockerd")]
    public void Runtime_Installed_IsAWarning(string command) =>
        Verdicts(
            new RuntimeCheck(),
            Samples.Facts(1) with
            {
                Commands = [.. Samples.Facts(1).Commands, command],
            },
            Verdict.Warning,
            Verdict.Warning
        );

    [Theory]
    [InlineData("1.7.24", "systemd", Verdict.Ok, "containerd 1.7.24", "Replace")]
    [InlineData("1.6.20~ds1", "systemd", Verdict.Ok, "containerd 1.6.20~ds1", "Replace")]
    [InlineData("", "systemd", Verdict.Ok, "containerd", "Replace")]
    [InlineData("2.0.1", "systemd", Verdict.Failed, "containerd in a version that this kubelet cannot use: 2.0.1", "Replace")]
    [InlineData("1.7.24", "cgroupfs", Verdict.Failed, "containerd with another cgroup driver", "Reconfigure Replace")]
    [InlineData("1.7.24", "without CRI", Verdict.Failed, "containerd without CRI", "Reconfigure Replace")]
    public void Runtime_InstalledContainerd_IsJudgedForTheClusterAndLeavesTheChoice(
        string version,
        string state,
        Verdict expected,
        string measured,
        string choices
    )
    {
        var result = Judge(
            new RuntimeCheck(),
            Samples.Facts(1) with
            {
                Runtimes = [new InstalledRuntime("containerd", version, state)],
            },
            NodeRole.Worker
        );

        Assert.Equal((expected, measured), (result.Verdict, result.Measured));
        Assert.Equal(expected == Verdict.Failed, result.Fix?.English.Contains("SystemdCgroup = true", StringComparison.Ordinal) == true);
        Assert.Equal(choices, string.Join(' ', result.Commands.Select(c => c.Title!.English.Split(' ')[0])));
    }

    // It has cgroup v2, where containerd 1.3 does not run.
    [Fact]
    public void Runtime_PackagesContainerdCannotRun_DoesNotReplaceTheInstalledOne()
    {
        var facts = Samples.Facts(1) with { Runtimes = [new InstalledRuntime("containerd", "1.7.24", "systemd")] };

        var result = JudgeRuntime(facts, "1.3.9");

        Assert.Equal(Verdict.Ok, result.Verdict);
        Assert.Null(result.Fix);
        Assert.Empty(result.Commands);
    }

    [Theory]
    [InlineData("stopped", "Start")]
    [InlineData("unresponsive", "")]
    [InlineData("too new for this kubelet", "")]
    public void Runtime_InstalledDockerDoesNotFit_CanOnlyBeStarted(string state, string choices)
    {
        var facts = Samples.Facts(1) with { Runtimes = [new InstalledRuntime("dockerd", "", state)] };

        var result = new RuntimeCheck().Judge(
            new PreflightSubject(Samples.Host(1), facts, NodeRole.Worker, Samples.Package(Samples.DockerVersion), new ClusterRequest(), [])
        );

        Assert.Equal((Verdict.Failed, $"Docker {state}"), (result.Verdict, result.Measured));
        Assert.Equal(choices, string.Join(' ', result.Commands.Select(c => c.Title!.English.Split(' ')[0])));
    }

    [Fact]
    public void Runtime_InstalledDocker_WarnsThatKubeletDeletesUnusedImages()
    {
        var facts = Samples.Facts(1) with { Runtimes = [new InstalledRuntime("dockerd", "20.10.24", "running")] };

        var result = new RuntimeCheck().Judge(
            new PreflightSubject(Samples.Host(1), facts, NodeRole.Worker, Samples.Package(Samples.DockerVersion), new ClusterRequest(), [])
        );

        Assert.Equal((Verdict.Warning, "Docker 20.10.24"), (result.Verdict, result.Measured));
        Assert.Contains("deletes images that no container uses, also your own", result.Fix?.English, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("", 1, Verdict.Ok)]
    [InlineData("", 2, Verdict.Failed)]
    [InlineData("dockerd", 1, Verdict.Warning)]
    [InlineData("dockerd containerd", 1, Verdict.Warning)]
    [InlineData("dockerd", 2, Verdict.Warning)]
    [InlineData("containerd", 1, Verdict.Failed)]
    public void Runtime_PackageContainsDocker_ChecksTheInstalledRuntime(string installed, int cgroups, Verdict expected)
    {
        var facts = Samples.Facts(1) with { CgroupVersion = cgroups, Commands = installed.Split(' ') };

        Assert.Equal(
            expected,
            new RuntimeCheck()
                .Judge(
                    new PreflightSubject(
                        Samples.Host(1),
                        facts,
                        NodeRole.Worker,
                        Samples.Package(Samples.DockerVersion),
                        new ClusterRequest(),
                        []
                    )
                )
                .Verdict
        );
    }

    [Theory]
    [InlineData("1.3.9", 2, Verdict.Failed)]
    [InlineData("1.3.9", 1, Verdict.Ok)]
    [InlineData("1.4.3", 2, Verdict.Ok)]
    [InlineData(null, 2, Verdict.Ok)]
    public void Runtime_PackageContainsContainerd13_NeedsCgroupV1(string? version, int cgroups, Verdict expected)
    {
        var result = JudgeRuntime(Samples.Facts(1) with { CgroupVersion = cgroups }, version);

        Assert.Equal(expected, result.Verdict);
    }

    [Theory]
    [InlineData(Samples.OldVersion, "2.1.4", "containerd 1.3 or later, but before 2.0")]
    [InlineData("v1.26.0", "1.5.11", "containerd 1.6 or later")]
    [InlineData("v1.38.0", "1.7.28", "containerd 2.0 or later")]
    public void Runtime_PackageContainsContainerdForAnotherKubelet_IsRefusedWithWhatToDo(string kubernetes, string version, string usable)
    {
        var result = JudgeRuntime(Samples.Facts(1), version, kubernetes);

        Assert.Equal((Verdict.Failed, $"containerd {version}"), (result.Verdict, result.Measured));
        Assert.Equal(
            $"kubelet {kubernetes} cannot use the package's containerd {version}. "
                + $"Choose a package with {usable}, or install that on the host first.",
            result.Fix
        );
    }

    // With a package that contains this version of containerd.
    private static Finding JudgeRuntime(HostFacts facts, string? packaged, string kubernetes = Samples.OldVersion)
    {
        var package = Samples.OtherPackage(kubernetes, m => m with { ContainerdVersion = packaged });
        return new RuntimeCheck().Judge(new PreflightSubject(Samples.Host(1), facts, NodeRole.Worker, package, new ClusterRequest(), []));
    }
}

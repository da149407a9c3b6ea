using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Preflight;
using static ClusterPanel.Core.Tests.Preflight.CheckBench;

namespace ClusterPanel.Core.Tests.Preflight;

public sealed class PreflightCheckTests
{
    [Fact]
    public void Judge_SuitableHost_PassesEveryCheck()
    {
        var checks = PreflightChecks.OfFacts;

        Assert.All(checks, c => Assert.Equal(Verdict.Ok, Judge(c, Samples.Facts(1), NodeRole.ControlPlane).Verdict));
        Assert.All(checks, c => Assert.Equal(Verdict.Ok, Judge(c, Samples.Facts(1), NodeRole.Worker).Verdict));
        Assert.All(checks, c => Assert.Null(Judge(c, Samples.Facts(1), NodeRole.Worker).Fix));
    }

    [Fact]
    public void Modules_MissingInTheRunningKernel_FailWithTheirNames()
    {
        var result = Judge(new ModulesCheck(), Samples.Facts(1) with { MissingModules = ["overlay", "br_netfilter"] }, NodeRole.Worker);

        Assert.Equal((Verdict.Failed, "overlay, br_netfilter"), (result.Verdict, result.Measured));
        Assert.Contains("kernel-modules-extra-6.1.0-18-amd64 on RHEL", result.Fix?.English, StringComparison.Ordinal);
        Assert.Contains("kernel 6.1.0-18-amd64 has no module overlay, br_netfilter.", result.Fix?.English, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("amd64", Verdict.Ok)]
    [InlineData("arm64", Verdict.Failed)]
    public void Architecture_Each_IsComparedWithThePackage(string architecture, Verdict expected) =>
        Verdicts(new ArchitectureCheck(), Samples.Facts(1) with { Architecture = architecture }, expected, expected);

    [Theory]
    [InlineData(1, Verdict.Failed, Verdict.Ok)]
    [InlineData(2, Verdict.Ok, Verdict.Ok)]
    public void Cpu_Count_IsCheckedByRole(int cpus, Verdict master, Verdict worker) =>
        Verdicts(new CpuCheck(), Samples.Facts(1) with { Cpus = cpus }, master, worker);

    [Theory]
    [InlineData(699, Verdict.Failed, Verdict.Failed)]
    [InlineData(700, Verdict.Failed, Verdict.Ok)]
    [InlineData(1699, Verdict.Failed, Verdict.Ok)]
    [InlineData(1700, Verdict.Ok, Verdict.Ok)]
    public void Memory_Size_IsCheckedByRole(long mib, Verdict master, Verdict worker) =>
        Verdicts(new MemoryCheck(), Samples.Facts(1) with { MemoryMiB = mib }, master, worker);

    [Theory]
    [InlineData("eth0", Verdict.Ok)]
    [InlineData("", Verdict.Warning)]
    public void DefaultRoute_None_IsAWarning(string device, Verdict expected) =>
        Verdicts(new DefaultRouteCheck(), Samples.Facts(1) with { DefaultInterface = device }, expected, expected);

    [Theory]
    [InlineData(0.0, Verdict.Ok, "0.0 s ahead")]
    [InlineData(0.99, Verdict.Ok, "1.0 s ahead")]
    [InlineData(-1.5, Verdict.Warning, "1.5 s behind")]
    [InlineData(4.9, Verdict.Warning, "4.9 s ahead")]
    [InlineData(-5.0, Verdict.Failed, "5.0 s behind")]
    [InlineData(3600, Verdict.Failed, "3600.0 s ahead")]
    public void Clock_Offset_IsChecked(double offset, Verdict expected, string measured)
    {
        var result = Judge(new ClockCheck(), Samples.Facts(1) with { ClockOffsetSeconds = offset }, NodeRole.Worker);

        Assert.Equal((expected, measured), (result.Verdict, result.Measured));
    }

    [Theory]
    [InlineData(6443, Verdict.Failed, Verdict.Ok)]
    [InlineData(2380, Verdict.Failed, Verdict.Ok)]
    [InlineData(10250, Verdict.Failed, Verdict.Failed)]
    [InlineData(10249, Verdict.Ok, Verdict.Ok)]
    public void Ports_InUse_AreCheckedByRole(int port, Verdict master, Verdict worker) =>
        Verdicts(new PortsCheck(), Samples.Facts(1) with { ListeningPorts = [port] }, master, worker);

    [Theory]
    [InlineData("SELinux", "", Verdict.Ok)]
    [InlineData("AppArmor", "apparmor_parser", Verdict.Ok)]
    [InlineData("AppArmor", "", Verdict.Warning)]
    public void SecurityModule_On_IsNamedAndNeedsAProgramForAppArmor(string module, string program, Verdict expected)
    {
        var facts = Samples.Facts(1) with { Guards = ["ufw", module], Commands = [program] };

        var result = Judge(new SecurityModuleCheck(), facts, NodeRole.Worker);

        Assert.Equal((expected, module), (result.Verdict, result.Measured));
    }

    [Theory]
    [InlineData("fapolicyd", "Rocky Linux 9.4", "5.14.0", "disable --now fapolicyd")]
    [InlineData("AppArmor", "Ubuntu 26.04 LTS", "7.0.0-14-generic", "deny signals")]
    [InlineData("AppArmor", "Ubuntu 24.04 LTS", "6.8.0-31-generic", "^$")]
    public void SecurityModule_ThatHindersContainers_HasItsAdvice(string module, string system, string kernel, string advice)
    {
        var facts = Samples.Facts(1) with { Guards = [module], Commands = ["apparmor_parser"], OperatingSystem = system, Kernel = kernel };

        Assert.Matches(advice, Judge(new SecurityModuleCheck(), facts, NodeRole.Worker).Fix?.English ?? "");
    }

    [Theory]
    [InlineData("2.3.7", Verdict.Warning)]
    [InlineData("2.3.8", Verdict.Ok)]
    public void AppArmor_OnACurrentUbuntu_WarnsOnlyOfAContainerdWithoutTheCorrection(string containerd, Verdict expected)
    {
        var facts = Samples.Facts(1) with
        {
            Guards = ["AppArmor"],
            Commands = ["apparmor_parser"],
            OperatingSystem = "Ubuntu 26.04 LTS",
            Kernel = "7.0.0-14-generic",
            Runtimes = [new("containerd", containerd, "")],
        };

        Assert.Equal(expected, Judge(new SecurityModuleCheck(), facts, NodeRole.Worker).Verdict);
    }

    [Fact]
    public void Swap_InUse_IsAWarningThatNamesIt()
    {
        var result = Judge(new SwapCheck(), Samples.Facts(1) with { Swap = ["/dev/sda5", "/swapfile"] }, NodeRole.Worker);

        Assert.Equal((Verdict.Warning, "/dev/sda5, /swapfile"), (result.Verdict, result.Measured));
    }

    [Theory]
    [InlineData("", Verdict.Warning, Verdict.Warning)]
    [InlineData("openssl", Verdict.Failed, Verdict.Warning)]
    [InlineData("bash", Verdict.Failed, Verdict.Failed)]
    public void Forwarding_Forbidden_FailsOnlyWithoutTheToolsToReplaceIt(string missing, Verdict master, Verdict worker) =>
        Verdicts(
            new ForwardingCheck(),
            Samples.Facts(1) with
            {
                ForbidsForwarding = true,
                Commands = [.. Samples.Facts(1).Commands.Where(c => c != missing)],
            },
            master,
            worker
        );
}

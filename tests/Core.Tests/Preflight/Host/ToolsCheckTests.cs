using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Preflight;
using static ClusterPanel.Core.Tests.Preflight.CheckBench;

namespace ClusterPanel.Core.Tests.Preflight;

public sealed class ToolsCheckTests
{
    [Theory]
    [InlineData("conntrack", "conntrack")]
    [InlineData("curl", "curl")]
    [InlineData("flock", "util-linux")]
    [InlineData("stdbuf", "coreutils")]
    [InlineData("systemd-run", "systemd")]
    public void Tools_OneIsMissing_NamesItAndItsPackage(string command, string package)
    {
        var result = Judge(
            new ToolsCheck(),
            Samples.Facts(1) with
            {
                Commands = [.. Samples.Facts(1).Commands.Where(c => c != command)],
            },
            NodeRole.Worker
        );

        Assert.Equal((Verdict.Failed, command), (result.Verdict, result.Measured));
        Assert.Contains($"apt-get install {package} ", result.Fix?.English);
    }

    [Theory]
    [InlineData("v1.17.17", NodeRole.ControlPlane, false, Verdict.Ok)]
    [InlineData("v1.17.17", NodeRole.Worker, true, Verdict.Ok)]
    [InlineData("v1.17.17", NodeRole.Worker, false, Verdict.Failed)]
    [InlineData("v1.18.0", NodeRole.ControlPlane, false, Verdict.Failed)]
    [InlineData("v1.18.0", NodeRole.Worker, true, Verdict.Failed)]
    [InlineData("v1.32.0", NodeRole.ControlPlane, false, Verdict.Ok)]
    [InlineData("v1.32.0", NodeRole.Worker, true, Verdict.Ok)]
    [InlineData("v1.32.0", NodeRole.Worker, false, Verdict.Failed)]
    public void Tools_NoConntrack_FailsIfKubeadmOrNftablesNeedsIt(string version, NodeRole role, bool ipvs, Verdict expected)
    {
        var facts = Samples.Facts(1) with
        {
            HasIpvs = ipvs,
            Commands = [.. Samples.Facts(1).Commands.Where(c => c != "conntrack"), "ipvsadm"],
        };

        var result = new ToolsCheck().Judge(
            new PreflightSubject(Samples.Host(1), facts, role, Samples.Package(version), new ClusterRequest(), [])
        );

        Assert.Equal(expected, result.Verdict);
    }

    // A minimal Debian 13 and RHEL 10 have no iptables.
    [Theory]
    [InlineData("iptables", "v1.32.9", "v1.33.0")]
    [InlineData("nsenter", "v1.32.9", "v1.33.0")]
    [InlineData("losetup", "v1.33.0", "v1.32.9")]
    [InlineData("cp", "v1.33.0", "v1.32.9")]
    public void Tools_CommandThatOnlySomeVersionsNeed_IsRequiredByThem(string command, string needs, string other)
    {
        Finding Check(string version) =>
            new ToolsCheck().Judge(
                new PreflightSubject(
                    Samples.Host(1),
                    Samples.Facts(1) with
                    {
                        Commands = [.. Samples.Facts(1).Commands.Where(c => c != command)],
                    },
                    NodeRole.Worker,
                    Samples.Package(version),
                    new ClusterRequest(),
                    []
                )
            );

        Assert.Equal((Verdict.Failed, command), (Check(needs).Verdict, Check(needs).Measured));
        Assert.Equal(Verdict.Ok, Check(other).Verdict);
    }

    [Fact]
    public void Tools_NoProgramThatRemovesPacketRules_Warns()
    {
        var facts = Samples.Facts(1) with { Commands = [.. Samples.Facts(1).Commands.Except(["iptables", "nft"])] };

        var result = new ToolsCheck().Judge(new(Samples.Host(1), facts, NodeRole.ControlPlane, Samples.Package("v1.33.0"), new(), []));

        Assert.Equal((Verdict.Warning, PreflightMessages.RulesWouldStay), (result.Verdict, result.Fix));
    }

    [Fact]
    public void Tools_InThePackage_AreNotMissing()
    {
        var facts = Samples.Facts(1) with
        {
            Commands = [.. Samples.Facts(1).Commands.Where(c => c is not ("curl" or "conntrack" or "tar"))],
        };

        var result = Judge(new ToolsCheck(), facts, NodeRole.Worker, null, "curl", "tar");

        Assert.Equal((Verdict.Failed, "conntrack, tar"), (result.Verdict, result.Measured));
        var rest = Judge(
            new ToolsCheck(),
            facts with
            {
                Commands = [.. facts.Commands, "conntrack", "tar"],
            },
            NodeRole.Worker,
            null,
            "curl"
        );
        Assert.Equal((Verdict.Ok, "from the package: curl"), (rest.Verdict, rest.Measured));
    }

    [Theory]
    [InlineData("v1.18.0", "3.10.0", true, "IPVS")]
    [InlineData("v1.18.0", "3.10.0", false, "none")]
    [InlineData("v1.34.0", "6.1.0", false, "nftables")]
    public void Tools_BareWorker_ComeFromThePanel(string version, string kernel, bool hasIpvs, string balancer)
    {
        var host = Samples.Host(1);
        host.Facts = Samples.Facts(1) with
        {
            Commands = [.. Samples.Facts(1).Commands.Except(HostTools.All)],
            Kernel = kernel,
            HasIpvs = hasIpvs,
            HasNftables = false,
        };
        var subject = new PreflightSubject(host, host.Facts.With(HostTools.All), NodeRole.Worker, Samples.Package(version), new(), []);

        var result = new ToolsCheck().Judge(subject);

        Assert.Equal(
            (Verdict.Ok, "from the panel: conntrack, curl, iptables, ipvsadm, nft, tar"),
            (result.Verdict, result.Measured.English)
        );
        Assert.Equal(balancer, new LoadBalancerCheck().Judge(subject).Measured.English);
    }

    [Theory]
    [InlineData("arm64", "curl", true)]
    [InlineData("arm64", "flock", false)]
    [InlineData("riscv64", "curl", false)]
    public void Tools_PanelWasBuiltWithoutThem_SaysHowToGetThemIfThatHelps(string architecture, string command, bool helps)
    {
        var facts = Samples.Facts(1) with { Architecture = architecture, Commands = [.. Samples.Facts(1).Commands.Except([command])] };

        var result = Judge(new ToolsCheck(), facts.WithToolsOfPanel(), NodeRole.Worker);

        Assert.Equal(Verdict.Failed, result.Verdict);
        Assert.Equal(helps, result.Fix!.English.Contains($"{architecture} hosts: to get them, run build/tools", StringComparison.Ordinal));
    }

    [Fact]
    public void Tools_EveryRequiredOne_IsChecked()
    {
        var needed = Judge(new ToolsCheck(), Samples.Facts(1) with { Commands = [] }, NodeRole.Worker).Measured.English.Split(", ");

        Assert.All(needed.Concat(KubernetesReleases.All.SelectMany(r => r.HostCommands)), c =>
            Assert.Contains(c, HostFactsScript.SearchedCommands)
        );
    }
}

using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Clusters;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>
/// A real containerd that the host's owner has installed from Debian, with its default settings: preflight says what kubelet cannot use,
/// and what the panel changes works until it is undone.
/// </summary>
[Slow]
public sealed class DebianContainerdTests
{
    private const string Check = "runtime";
    private const string Settings = "cat /etc/containerd/config.toml";

    private static readonly CancellationToken None = CancellationToken.None;

    // The first hosts have the release of CLUSTERPANEL_LAB_SUITE. Those with Debian testing itself would need cgroup v2.
    [Theory]
    [InlineData(null, null)]
    [InlineData("bullseye", null)]
    [InlineData("trixie", null)]
    [InlineData("trixie", "testing")]
    public async Task Preflight_ContainerdWithDefaultSettings_IsMadeToFitOrRefused(string? release, string? ofContainerd)
    {
        await using var scenario = await Scenario.BeginAsync(1, release: release);
        await scenario.Lab.InstallAsync("h1", ofContainerd, "containerd");
        var version = (await scenario.Lab.RunAsync("h1", "containerd --version | awk '{ print $3 }'")).Trim();
        var own = await scenario.Lab.RunAsync("h1", Settings);
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var old = await scenario.RequestAsync(hosts, 1, Scenario.Simulator!);
        var latest = await scenario.RequestAsync(hosts, 1, await LabPackage.SimulatorAsync("1.38.0"));

        // Kubernetes 1.20 cannot use containerd 2, and 1.38 can use no other.
        var isNew = version.StartsWith("2.", StringComparison.Ordinal);
        var refused = await JudgeAsync(scenario, isNew ? old : latest);
        Assert.Equal(Verdict.Failed, refused.Verdict);
        Assert.Contains(
            $"Start containerd {(isNew ? "1.3 or later, but before 2.0" : "2.0 or later")}",
            refused.Fix?.English,
            StringComparison.Ordinal
        );
        Assert.DoesNotContain(refused.Commands, c => c.Title!.English.StartsWith("Reconfigure", StringComparison.Ordinal));

        var unfit = await JudgeAsync(scenario, isNew ? latest : old);
        Assert.Equal((Verdict.Failed, "containerd with another bin_dir"), (unfit.Verdict, unfit.Measured));
        await scenario.Backend.Fixes.FixAsync(hosts[0].Id, Check, unfit.Commands[0].Script, null, None);
        var used = await JudgeAsync(scenario, isNew ? latest : old);
        var settings = await scenario.Lab.RunAsync("h1", Settings);
        Assert.Equal((Verdict.Ok, $"containerd {version}"), (used.Verdict, used.Measured));
        Assert.Contains("/opt/cni/bin", settings, StringComparison.Ordinal);
        Assert.DoesNotContain("/usr/lib/cni", settings, StringComparison.Ordinal);
        Assert.Equal("ok\n", await scenario.Lab.RunAsync("h1", "ctr plugins ls | awk '$2 == \"cri\" { print $NF }'"));

        await scenario.Backend.Fixes.UndoAsync(hosts[0].Id, Check, None);
        Assert.Equal(own, await scenario.Lab.RunAsync("h1", Settings));
        await scenario.Lab.RunAsync("h1", "systemctl is-active containerd");
    }

    private static async Task<Finding> JudgeAsync(Scenario scenario, ClusterRequest request)
    {
        var report = await scenario.Backend.Preflight.RunAsync(request, null, None);
        return Assert.Single(report.Rows)[Check];
    }
}

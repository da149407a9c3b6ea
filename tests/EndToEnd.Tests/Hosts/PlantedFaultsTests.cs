using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Preflight;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>Plants every fault of lab/faults, and finds all of them in one preflight.</summary>
public sealed class PlantedFaultsTests
{
    // h1 and h2 are masters, and h1 has no fault. A fault that keeps later ones from being planted comes last.
    private static readonly Planted[] Faults =
    [
        new("old-systemd", "h2", "system", "Debian"),
        new("missing-modules", "h2", "kernel-modules", "overlay"),
        new("other-processor", "h2", "architecture", "arm64"),
        new("one-processor", "h2", "cpu", "1 CPU"),
        new("little-memory", "h2", "memory", "0.5 GiB"),
        new("full-disk", "h2", "disk", "0.0 GiB free"),
        new("slow-disk", "h2", SharedDisk, "40.0 ms"),
        new("clock-behind", "h2", "clock", "s behind"),
        new("containerd-without-cri", "h2", "runtime", "containerd without CRI"),
        new("other-api-address", "h2", "names", "10.9.9.9 apiserver.cluster.local registry.example"),
        new("proxy", "h2", "proxy", "/etc/environment"),
        new("forward-drop", "h2", "pod-traffic", "FORWARD DROP"),
        new("routes-in-ranges", "h2", "address-ranges", "route 100.64.7.0/24"),
        new("old-interfaces", "h2", "interfaces", "cni0, kube-ipvs0"),
        new("looping-dns", "h2", "dns", "127.0.0.1"),
        new("no-default-route", "h2", "default-route", "none"),
        new("blocked-ports", "h2", "connections", "2379, 2380, 6443, 10250"),
        new("no-hostname", "h2", "hostname", "localhost"),
        new("nat-twin", "h3", "address", ".12"),
        new("no-resolver", "h3", "dns", "no file"),
        new("immutable-file", "h3", "files", "/etc/hosts"),
        new("dangling-link", "h3", "files", "/opt/cni"),
        new("port-in-use", "h3", "ports", "10250: nc (PID "),
        new("earlier-kubernetes", "h3", "leftovers", "/etc/kubernetes/kubelet.conf"),
        new("own-docker", "h3", "runtime", "Docker"),
        new("swap", "h3", "swap", "/swapfile"),
        new("ufw", "h3", "firewall", "ufw"),
        new("missing-program", "h3", "tools", "ss"),
        new("no-forwarding", "h3", "ssh-forwarding", "forbidden"),
        new("read-only-mount", "h3", "files", "/usr/local"),
        new("firewalld", "h4", "firewall", "firewalld"),
        new("strict-filter", "h4", "pod-traffic", "rp_filter = 1"),
        new("small-packets", "h4", "mtu", "1400"),
        new("other-nameserver", "h4", "dns", "10.9.9.9"),
        new("expired-password", "h5", "ssh-and-sudo", "the password has expired"),
        new("one-time-code", "h6", "ssh-and-sudo", "asks for a one-time code"),
        new("forced-command", "h7", "ssh-and-sudo", "allows only SFTP (ForceCommand"),
    ];

    // The panel copes with these, as DifficultHostsTests and HardenedHostsTests prove.
    private static readonly string[] Harmless = ["linked-opt", "linked-hosts", "podman-network", "few-sessions"];

    // All hosts share the disk of this machine, which can be slow or busy.
    private const string SharedDisk = "etcd-disk";

    private static readonly string[] Fixable =
    [
        "no-hostname",
        "containerd-without-cri",
        "immutable-file",
        "strict-filter",
        "looping-dns",
        "no-resolver",
        "old-interfaces",
    ];

    private static readonly CancellationToken None = CancellationToken.None;

    [Fact]
    public void Faults_OfTheLab_AreAllPlantedHere() =>
        Assert.Empty(Directory.GetFiles(LabHosts.FaultFolder).Select(Path.GetFileName).Except(Faults.Select(f => f.Name)).Except(Harmless));

    [Fact]
    [Slow]
    public async Task Preflight_EveryFaultIsPlanted_FindsAllAtOnceAndFixesWhatItCan()
    {
        await using var scenario = await Scenario.BeginAsync(7);
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var request = await scenario.RequestAsync(hosts, 2, Scenario.Simulator!);
        var preflight = scenario.Backend.Preflight;
        Assert.DoesNotContain(Findings(await preflight.RunAsync(request, null, None)), f => f.Check != SharedDisk);

        Assert.Equal(Harmless, await scenario.Lab.PlantAsync("h2", Harmless));
        var possible = await Task.WhenAll(Faults.GroupBy(f => f.Host, f => f.Name).Select(h => scenario.Lab.PlantAsync(h.Key, [.. h])));
        var planted = Faults.Where(f => possible.Any(names => names.Contains(f.Name))).ToList();

        var report = await preflight.RunAsync(request, null, None);
        Assert.All(planted, f => Assert.True(IsFound(report, f), $"{f.Name}: {Result(report, f)}"));
        Assert.Equal("writable", report.Rows[1]["files"].Measured);
        // It notices what is wrong between it and the others.
        string[] shared = ["connections", "dns", SharedDisk];
        Assert.All(Findings(report).Where(f => f.Host == "h1"), f => Assert.Contains(f.Check, shared));

        var fixable = planted.Where(f => Fixable.Contains(f.Name)).ToList();
        foreach (var fault in fixable)
        {
            var fix = Result(report, fault).Commands[0];
            await scenario.Backend.Fixes.FixAsync(IdOf(report, fault), fault.Check, fix.Script, fix.Suggestion, None);
        }

        var again = fixable.Select(f => IdOf(report, f)).ToList();
        report = await preflight.CheckAgainAsync(request, report, again, null, None);
        Assert.All(fixable, f => Assert.False(IsFound(report, f), f.Name));

        foreach (var fault in fixable)
        {
            await scenario.Backend.Fixes.UndoAsync(IdOf(report, fault), fault.Check, None);
        }

        report = await preflight.CheckAgainAsync(request, report, again, null, None);
        // Deleted interfaces do not return.
        Assert.All(fixable, f => Assert.True(IsFound(report, f) == (f.Check != "interfaces"), f.Name));
    }

    // Every host without a login is unreachable. The advice has the reason.
    private static bool IsFound(PreflightReport report, Planted fault) =>
        Result(report, fault) is { Fix.English: { Length: > 0 } fix } result
        && result.Verdict != Verdict.Ok
        && (result.Measured == "unreachable" ? fix : result.Measured.English).Contains(fault.Says, StringComparison.Ordinal);

    // Another host finds out that this one does not respond.
    private static Finding Result(PreflightReport report, Planted fault) =>
        report.Rows.Single(r => r.HostName == (fault.Check == "connections" ? "h1" : fault.Host))[fault.Check];

    private static Guid IdOf(PreflightReport report, Planted fault) => report.Rows.Single(r => r.HostName == fault.Host).HostId;

    private static IEnumerable<(string Host, string Check, string Fix)> Findings(PreflightReport report) =>
        PreflightIssue.Of(report.Rows).SelectMany(i => i.Rows.Select(r => (r.HostName, i.Check.Key, i.Fix.English)));

    /// <summary>A fault of lab/faults.</summary>
    /// <param name="Name">Its name.</param>
    /// <param name="Host">The host that has it.</param>
    /// <param name="Check">The preflight check that finds it.</param>
    /// <param name="Says">A part of the value that the check measures.</param>
    private sealed record Planted(string Name, string Host, string Check, string Says);
}

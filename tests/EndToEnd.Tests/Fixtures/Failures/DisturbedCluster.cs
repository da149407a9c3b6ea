using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Plans;
using ClusterPanel.Core.Steps;
using ClusterPanel.EndToEnd.Faults;

namespace ClusterPanel.EndToEnd.Tests.Fixtures;

/// <summary>
/// A cluster of three masters and a worker that is maintained and then upgraded, while a fault disturbs every stage. Both must finish by
/// themselves, and the log has neither gaps nor duplicates.
/// </summary>
internal sealed class DisturbedCluster(Scenario scenario, CrashRun run, IReadOnlyList<Host> hosts, Guid id)
{
    private const string CountBoots = """
        cat > /etc/systemd/system/boots.service <<'UNIT'
        [Service]
        Type=oneshot
        ExecStart=/bin/sh -c 'echo boot >> /root/boots'
        [Install]
        WantedBy=multi-user.target
        UNIT
        systemctl enable -q boots.service
        """;

    private static readonly CancellationToken None = CancellationToken.None;
    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);

    /// <summary>Creates it, and makes both changes.</summary>
    public static async Task RunAsync(CrashFault fault, FaultMoment when)
    {
        Assert.SkipUnless(Scenario.Faults is not { } chosen || chosen.Contains($"{fault}-{when}"), "not among CLUSTERPANEL_TEST_FAULTS");
        // The small disks of PrepareAsync are in memory, so these hosts cannot restart.
        var restarts = fault != CrashFault.DiskFull;
        var maintenance = CrashPoint
            .EverywhereInMaintenance(fault, when)
            .Where(p => restarts || !p.Place.Stage.StartsWith("restart-host", StringComparison.Ordinal))
            .ToList();
        var upgrade = CrashPoint.EverywhereInUpgrade(fault, when);
        List<CrashPoint> points = [.. maintenance, .. upgrade];
        await using var scenario = await Scenario.BeginAsync(4, faults: [.. points.Select(p => p.Place)]);
        // Each restart would wait the same time. The creation of a cluster measures it.
        var run = new CrashRun(scenario, null, points) { ExpiresLeases = true };
        await run.PrepareAsync();
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var id = await UpgradeLab.CreateAsync(scenario, hosts, 3, await CrashVersions.FirstAsync(fault, when));

        var cluster = new DisturbedCluster(scenario, run, hosts, id);
        await cluster.MaintainAsync(maintenance, restarts);
        await cluster.UpgradeAsync(upgrade, await CrashVersions.NextAsync(fault, when));
    }

    // The command runs once on each host, and no node stays cordoned.
    private async Task MaintainAsync(List<CrashPoint> points, bool restarts)
    {
        await Task.WhenAll(hosts.Select(h => scenario.Lab.RunAsync(h.Name, CountBoots)));
        var work = new MaintenanceWork(
            new DrainOptions(),
            // On a full disk, it lasts until the disk has space again.
            new CommandOptions($"echo maintained; echo done >> /root/maintained; sleep {(restarts ? 5 : 30)}"),
            restarts ? new RestartOptions(OnlyIfNeeded: false) : null
        );
        var start = new DeploymentStart(null, NeedsApproval: true);
        var deployment = await scenario.StartAsync(new MaintainNodes(id, [.. hosts.Select(h => h.Id)], work) { Start = start });
        await ApproveAsync(deployment);
        await FinishAsync(deployment, points);

        foreach (var host in hosts.Select(h => h.Name))
        {
            // A command that a power failure interrupts runs again.
            var failures = points.Where(p => p.Fault == CrashFault.Reboot && p.Place.Host == host).ToList();
            var interrupted = failures.Count(p => p.Place.Stage.StartsWith("run-command", StringComparison.Ordinal));
            Assert.InRange(await CountAsync(host, "/root/maintained"), 1, 1 + interrupted);
            var expected = restarts ? 1 : 0;
            Assert.InRange(await CountAsync(host, "/root/boots"), expected, expected + failures.Count);
        }

        // A fault in the last stage may have just ended.
        await scenario.UntilHostAsync(
            "h1",
            $"nodes=$({Life.Kubectl} get nodes --no-headers) && [ $(echo \"$nodes\" | wc -l) = {hosts.Count} ] "
                + "&& ! echo \"$nodes\" | grep -E 'NotReady|SchedulingDisabled'",
            Minute
        );
    }

    private async Task UpgradeAsync(IReadOnlyList<CrashPoint> points, string package)
    {
        var next = await UpgradeLab.RegisterAsync(scenario, package);
        await FinishAsync(await scenario.StartAsync(new UpgradeCluster(id, [next.Id])), points);
        Assert.Equal(next.Manifest.Version, (await scenario.Backend.Clusters.FindAsync(id, None))!.Spec.Version);
    }

    private async Task ApproveAsync(Deployment deployment)
    {
        await scenario.UntilAsync(deployment, (d, _) => d.Status == DeploymentStatus.Waiting, Minute);
        using (var api = await scenario.ApiAsync())
        {
            using var approved = await api.PostAsync($"api/v1/deployments/{deployment.Id}/approve", null, None);
            Assert.True(approved.IsSuccessStatusCode, await approved.Content.ReadAsStringAsync(None));
        }

        await scenario.UntilAsync(deployment, (d, _) => !d.IsFinished, Minute);
    }

    /// <summary>Disturbs a deployment, and asserts that it gets over every point.</summary>
    public async Task FinishAsync(Deployment deployment, IReadOnlyList<CrashPoint> points)
    {
        await run.FinishAsync(deployment, hosts, (12 + 2 * points.Count) * Minute);
        var rows = await run.RowsAsync(deployment, hosts, points);
        await CrashTable.AppendAsync(rows);
        var log = await scenario.LogAsync(deployment);
        Assert.All(rows, row =>
            Assert.True(
                row.IsGood,
                string.Join('\n', [row.ToString(), .. log.Where(l => l.Stage == row.Point.Place.Stage).Select(l => l.Text)])
            )
        );
    }

    private async Task<int> CountAsync(string host, string file) =>
        (await scenario.Lab.RunAsync(host, $"cat {file} 2>/dev/null || :")).Count(c => c == '\n');
}

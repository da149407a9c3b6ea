using System.Data;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.EndToEnd.Faults;
using Microsoft.Data.Sqlite;

namespace ClusterPanel.EndToEnd.Tests.Fixtures;

/// <summary>Creates or changes a cluster while faults happen at the given points, without help.</summary>
internal sealed class CrashRun(Scenario scenario, PostgresServer? postgres, IReadOnlyList<CrashPoint> points)
{
    private static readonly CancellationToken None = CancellationToken.None;
    private static readonly TimeSpan CheckInterval = TimeSpan.FromMilliseconds(100);

    // The files of the panel and of kubeadm on a host.
    private static readonly string[] SmallDisks = ["/var/lib/clusterpanel", "/etc/kubernetes"];

    private readonly FaultPlan _plan = new(scenario.Panel.FaultFolder!);
    private readonly List<CrashPoint> _waiting = [.. points.Where(p => p.Place.Action == FaultAction.Wait)];

    /// <summary>
    /// True if the lease of a killed panel expires at once, as if time had passed. Otherwise, the restarted panel waits up to 20 s for it.
    /// </summary>
    public bool ExpiresLeases { get; init; }

    /// <summary>Creates it, with three masters and a worker, and returns the outcome of every point.</summary>
    public static async Task<IReadOnlyList<CrashRow>> CreateAsync(IReadOnlyList<CrashPoint> points, string? package, bool expiresLeases)
    {
        var database = points.Any(p => p.Fault == CrashFault.DatabaseDown);
        Assert.SkipWhen(database && PostgresServer.Programs is null, "needs PostgreSQL: apt-get install postgresql");
        await using var postgres = database ? await PostgresServer.StartAsync(PostgresServer.Programs!) : null;
        await using var scenario = await Scenario.BeginAsync(4, postgres?.ConnectionString, [.. points.Select(p => p.Place)]);
        return await new CrashRun(scenario, postgres, points) { ExpiresLeases = expiresLeases }.RunAsync(package ?? Scenario.Simulator!);
    }

    /// <summary>Prepares new hosts: counts kubeadm's runs, and gives them small disks if one gets full.</summary>
    public async Task PrepareAsync()
    {
        foreach (var host in scenario.Lab.Hosts)
        {
            await KubeadmWitness.InstallAsync(scenario.Lab, host.Name);
            if (points.Any(p => p.Fault == CrashFault.DiskFull))
            {
                await scenario.Lab.RunAsync(
                    host.Name,
                    string.Join('\n', SmallDisks.Select(d => $"mkdir -p {d}; mount -t tmpfs -o size=64m,mode=755 tmpfs {d}"))
                );
            }
        }
    }

    private async Task<IReadOnlyList<CrashRow>> RunAsync(string package)
    {
        await PrepareAsync();
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var deployment = await scenario.StartAsync(await scenario.RequestAsync(hosts, 3, package));
        await FinishAsync(deployment, hosts, TimeSpan.FromMinutes(10 + points.Count));
        return await RowsAsync(deployment, hosts, points);
    }

    /// <summary>Disturbs a deployment that was started, and asserts that it succeeds.</summary>
    public async Task FinishAsync(Deployment deployment, IReadOnlyList<Host> hosts, TimeSpan limit)
    {
        await DisturbAsync(deployment, hosts, limit);
        await scenario.EndsAsync(deployment, DeploymentStatus.Succeeded, TimeSpan.FromSeconds(1));
    }

    /// <summary>The outcome of those points.</summary>
    public async Task<IReadOnlyList<CrashRow>> RowsAsync(Deployment deployment, IReadOnlyList<Host> hosts, IReadOnlyList<CrashPoint> those)
    {
        var attempts = await scenario.Backend.Journal.ListAttemptsAsync(deployment.Id, None);
        var log = await scenario.LogAsync(deployment);
        var rows = new List<CrashRow>();
        foreach (var point in those)
        {
            var id = hosts.Single(h => h.Name == point.Place.Host).Id;
            // A drain runs again if the panel restarts before the node is uncordoned.
            var done = attempts.FirstOrDefault(a => a.Stage == point.Place.Stage && a.HostId == id && a.Status == StepStatus.Succeeded);
            var reached = _plan.ReachedAt(point.Place);
            var (lost, doubled) = await CompareAsync(log, point.Place.Stage, point.Place.Host);
            rows.Add(
                new CrashRow(
                    point,
                    done is not null && reached is not null,
                    done is null || reached is null ? 0 : Math.Max(0, (done.EndedAt!.Value - reached.Value).TotalSeconds),
                    lost,
                    doubled,
                    point.Place.Stage is "kubeadm-init" or "join-control-plane" or "join-worker"
                        ? await KubeadmWitness.ReadAsync(scenario.Lab, point.Place.Host)
                        : null,
                    log.Any(l =>
                        l.Stage == point.Place.Stage
                        && l.Host == point.Place.Host
                        && l.Text.StartsWith("Found an incomplete", StringComparison.Ordinal)
                    )
                )
            );
        }

        return rows;
    }

    private async Task DisturbAsync(Deployment deployment, IReadOnlyList<Host> hosts, TimeSpan limit)
    {
        using var timeout = new CancellationTokenSource(limit);
        using var timer = new PeriodicTimer(CheckInterval);
        while (!(await scenario.Backend.Journal.FindAsync(deployment.Id, None))!.IsFinished && !timeout.IsCancellationRequested)
        {
            if (scenario.Panel.HasEnded)
            {
                if (ExpiresLeases)
                {
                    await ExpireLeasesAsync();
                }

                await RestartPanelAsync();
            }

            foreach (var point in _waiting.Where(p => _plan.ReachedAt(p.Place) is not null).ToList())
            {
                _waiting.Remove(point);
                await HappenAsync(point, deployment, hosts.Single(h => h.Name == point.Place.Host).Id);
            }

            await timer.WaitForNextTickAsync(None);
        }
    }

    private async Task RestartPanelAsync()
    {
        var kills = points.Where(p => p.Place.Action == FaultAction.Kill && _plan.ReachedAt(p.Place) is null).ToList();
        try
        {
            await scenario.Panel.StartAsync();
        }
        catch (InvalidOperationException) when (kills.Exists(p => _plan.ReachedAt(p.Place) is not null))
        {
            // Deployments continue before the web server is ready, so the next point can come first.
        }
    }

    private async Task HappenAsync(CrashPoint point, Deployment deployment, Guid hostId)
    {
        var host = point.Place.Host;
        switch (point.Fault)
        {
            case CrashFault.TerminatePanel when scenario.Panel.HasEnded:
                // Two stages have reached their points at once, so the signal for the first has hit both.
                break;
            case CrashFault.TerminatePanel:
                var ending = scenario.Panel.TerminateAsync();
                _plan.Release(point.Place);
                while (await Task.WhenAny(ending, Task.Delay(CheckInterval, None)) != ending)
                {
                    // A stage of another host can reach its point at the same time, where the hook would keep the panel from ending.
                    _waiting.FindAll(p => _plan.ReachedAt(p.Place) is not null).ForEach(p => _plan.Release(p.Place));
                }

                Durations.Record("the panel ends after SIGTERM", (await ending).TotalSeconds);
                break;
            case CrashFault.CutSsh:
                // The first healthy master works for the others.
                await scenario.Lab.RunAsync(point.Place.OnMaster ? "h1" : host, "pkill -KILL -f '^sshd: (root|ops)'");
                _plan.Release(point.Place);
                break;
            case CrashFault.NetworkDown:
                await scenario.Lab.DoAsync("cut", host);
                _plan.Release(point.Place);
                await Task.Delay(TimeSpan.FromSeconds(30));
                await scenario.Lab.DoAsync("reconnect", host);
                break;
            case CrashFault.Reboot:
                await scenario.Lab.DoAsync("kill", host);
                _plan.Release(point.Place);
                await scenario.Lab.DoAsync("start", host);
                break;
            case CrashFault.DiskFull:
                await scenario.Lab.RunAsync(host, string.Join('\n', SmallDisks.Select(d => $"cat /dev/zero > {d}/fill 2>/dev/null || :")));
                _plan.Release(point.Place);
                await UntilSeenAsync(deployment, point, hostId, TimeSpan.FromSeconds(20));
                await scenario.Lab.RunAsync(host, string.Join('\n', SmallDisks.Select(d => $"rm -f {d}/fill")));
                break;
            case CrashFault.DatabaseDown when postgres is null:
                await using (var database = SqliteDatabase())
                {
                    await database.OpenAsync(None);
                    await using var held = await database.BeginTransactionAsync(IsolationLevel.Serializable, None);
                    _plan.Release(point.Place);
                    await Task.Delay(TimeSpan.FromSeconds(20));
                }

                break;
            case CrashFault.DatabaseDown:
                await postgres!.StopAsync();
                _plan.Release(point.Place);
                await Task.Delay(TimeSpan.FromSeconds(20));
                await postgres.StartAgainAsync();
                break;
            default:
                throw new InvalidOperationException($"{point.Fault} does not happen from outside.");
        }
    }

    private async Task ExpireLeasesAsync()
    {
        await using var database = SqliteDatabase();
        await database.OpenAsync(None);
        await using var command = database.CreateCommand();
        command.CommandText = """UPDATE "ClusterLeases" SET "ExpiresAt" = 1""";
        await command.ExecuteNonQueryAsync(None);
    }

    private SqliteConnection SqliteDatabase() =>
        new($"Data Source={Path.Combine(scenario.DataDirectory, "clusterpanel.db")};Pooling=False;Default Timeout=30");

    // Until the panel reports that it waits for the disk, or has finished the stage without noticing, because a read needs no space.
    private async Task UntilSeenAsync(Deployment deployment, CrashPoint point, Guid hostId, TimeSpan limit)
    {
        using var timeout = new CancellationTokenSource(limit);
        using var timer = new PeriodicTimer(CheckInterval);
        while (!timeout.IsCancellationRequested)
        {
            var attempts = await scenario.Backend.Journal.ListAttemptsAsync(deployment.Id, None);
            if (
                attempts.Any(a =>
                    a.Stage == point.Place.Stage
                    && a.HostId == hostId
                    && (a.Status != StepStatus.Running || a.Activity?.English.Contains("Retrying", StringComparison.Ordinal) == true)
                )
            )
            {
                return;
            }

            await timer.WaitForNextTickAsync(None);
        }
    }

    // Compares the output of a stage's background commands with the log. The panel deletes an undone command on the host and keeps it in
    // the log, so the end of the log's lines must match the host's.
    private async Task<(int? Lost, int? Doubled)> CompareAsync(IReadOnlyList<LogLine> log, string stage, string host)
    {
        if (!await scenario.Lab.TryAsync(host, "true"))
        {
            // It is off, and the work for it happened on other hosts.
            return (null, null);
        }

        var (any, lost, doubled) = (false, 0, 0);
        foreach (var (file, stream) in new[] { ("out", LineSource.Output), ("err", LineSource.Error) })
        {
            var printed = (
                await scenario.Lab.RunAsync(
                    host,
                    $$"""
                    for d in $(ls -dtr /var/lib/clusterpanel/run/*-{{stage}}-{{host}}-* 2>/dev/null); do
                      if [ -s "$d/{{file}}" ]; then cat "$d/{{file}}"; fi
                    done
                    """
                )
            ).Split('\n', StringSplitOptions.RemoveEmptyEntries);
            any |= printed.Length > 0;
            var stored = log.Where(l => l.Stage == stage && l.Host == host && l.Stream == stream && l.Text.Length > 0)
                .Select(l => l.Text)
                .ToList();
            var at = stored.Count - 1;
            foreach (var line in printed.Reverse())
            {
                var found = stored.FindLastIndex(Math.Max(at, 0), text => text == line.TrimEnd('\r'));
                (lost, at) = found < 0 ? (lost + 1, at) : (lost, found - 1);
            }

            // A command that ran again, because it was interrupted or failed meanwhile, has printed the same before.
            var again = log.Any(l =>
                l.Stage == stage
                && l.Host == host
                && l.Stream == LineSource.Panel
                && (
                    l.Text.Contains("incomplete", StringComparison.Ordinal)
                    || l.Text.EndsWith("Checking what it did.", StringComparison.Ordinal)
                    || l.Text.Contains("Running kubeadm again", StringComparison.Ordinal)
                )
            );
            doubled += again
                ? 0
                : printed.CountBy(l => l.TrimEnd('\r')).Sum(l => Math.Max(0, stored.Count(text => text == l.Key) - l.Value));
        }

        return any ? (lost, doubled) : (null, null);
    }
}

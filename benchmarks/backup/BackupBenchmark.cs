using System.Diagnostics;
using System.Globalization;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.Benchmarks;

/// <summary>Backs up or restores a real cluster, by turns with the panel and by hand.</summary>
internal static class BackupBenchmark
{
    // Arguments: megabytes of the database or "restore", number of runs, path of the package.
    public static async Task RunAsync(string[] args)
    {
        var (runs, limit, none) = (int.Parse(args[1], CultureInfo.InvariantCulture), TimeSpan.FromMinutes(25), CancellationToken.None);
        await (int.TryParse(args[0], out var megabytes) ? CompareBackupsAsync() : CompareRestoresAsync());

        async Task CompareBackupsAsync()
        {
            await using var scenario = await Scenario.BeginAsync(1);
            var (hosts, created) = await CreateAsync(scenario, 1);

            // Once, because a backup can leave memory behind for the next.
            var memory = (scenario.Panel.MemoryMiB, scenario.Panel.OwnMemoryMiB);
            Console.WriteLine($"database of {await SampleData.FillAsync(scenario.Lab, megabytes * 1_000_000L) / 1e6:0} MB");
            List<(double, double)> times = [];
            while (times.Count < runs)
            {
                times.Add((await ByHandAsync(hosts[0]), await BackUpAsync(scenario, created.ClusterId, memory)));
            }

            PrintMedians("by-hand", "panel", times);
        }

        async Task<double> ByHandAsync(Host master)
        {
            var watch = Stopwatch.StartNew();
            var size = await Shell.RunAsync(
                Path.Combine(Repository.Root, "benchmarks/backup/by-hand"),
                [master.Address, LabHosts.Etcdctl],
                limit
            );
            var seconds = watch.Elapsed.TotalSeconds;
            Console.WriteLine($"by-hand {seconds:0.0} s, {long.Parse(size, CultureInfo.InvariantCulture) / 1e6:0} MB");
            return seconds;
        }

        // Returns the seconds from the request until the file is stored.
        async Task<double> BackUpAsync(Scenario scenario, Guid clusterId, (long All, long Own) memory)
        {
            var (backend, change) = (scenario.Backend, new BackUpCluster(clusterId));
            var preview = await backend.Changes.PreviewAsync(change, none);
            var (requested, peak, ownPeak) = (DateTimeOffset.UtcNow, 0L, 0L);
            var ending = scenario.EndsAsync(
                await backend.Changes.StartAsync(change, preview.Hash, none),
                DeploymentStatus.Succeeded,
                limit
            );
            using var samples = new PeriodicTimer(TimeSpan.FromMilliseconds(100));
            while (!ending.IsCompleted && await samples.WaitForNextTickAsync(none))
            {
                (peak, ownPeak) = (Math.Max(peak, scenario.Panel.MemoryMiB), Math.Max(ownPeak, scenario.Panel.OwnMemoryMiB));
            }

            var ended = await ending;
            var stored = (await backend.Journal.ListAttemptsAsync(ended.Id, none)).Single(a => a.Stage == "save-backup").EndedAt!.Value;
            var backups = await backend.Backups.ListAsync(clusterId, none);
            var backup = backups.Single(b => b.Id == ended.Id);
            Console.WriteLine(
                $"panel {(stored - requested).TotalSeconds:0.0} s "
                    + $"({(ended.StartedAt!.Value - requested).TotalSeconds:0.0} s of plan and queue), "
                    + $"{backup.Size / 1e6:0} MB; verification {(ended.EndedAt!.Value - stored).TotalSeconds:0.0} s; "
                    + $"memory {memory.All} + {peak - memory.All} MiB, without file-backed pages {memory.Own} + {ownPeak - memory.Own} MiB"
            );
            foreach (var earlier in backups.Where(b => b != backup))
            {
                await backend.Backups.DeleteAsync(earlier.Id, none);
            }

            return (stored - requested).TotalSeconds;
        }

        async Task CompareRestoresAsync()
        {
            List<(double, double)> times = [];
            while (times.Count < runs)
            {
                await using var scenario = await Scenario.BeginAsync(6);
                var (hosts, created) = await CreateAsync(scenario, 3);
                var backup = await scenario.StartAsync(new BackUpCluster(created.ClusterId));
                await scenario.EndsAsync(backup, DeploymentStatus.Succeeded, limit);
                await Task.WhenAll(hosts.Take(3).Select(h => scenario.Lab.DoAsync("kill", h.Name)));
                var restore = new RestoreCluster(created.ClusterId, backup.Id) { MasterHostIds = [.. hosts.Skip(3).Select(h => h.Id)] };
                var restored = await scenario.EndsAsync(await scenario.StartAsync(restore), DeploymentStatus.Succeeded, limit);
                Console.WriteLine($"--- creation\n{await StageTimes.ReadAsync(scenario, created)}");
                Console.WriteLine($"--- restore\n{await StageTimes.ReadAsync(scenario, restored)}");
                Console.WriteLine($"picture {await TimeLine.DrawAsync(scenario, restored, "restore")}");
                times.Add((Seconds(created), Seconds(restored)));
            }

            PrintMedians("creation", "restore", times);

            static double Seconds(Deployment ended) => (ended.EndedAt - ended.StartedAt)!.Value.TotalSeconds;
        }

        async Task<(IReadOnlyList<Host>, Deployment)> CreateAsync(Scenario scenario, int masters)
        {
            await scenario.StopProcessWatchAsync();
            var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
            var creation = await scenario.StartAsync(await scenario.RequestAsync([.. hosts.Take(masters)], masters, args[2]));
            return (hosts, await scenario.EndsAsync(creation, DeploymentStatus.Succeeded, limit));
        }

        static void PrintMedians(string baseline, string measured, List<(double Baseline, double Measured)> times)
        {
            var (first, second) = (Median([.. times.Select(t => t.Baseline).Order()]), Median([.. times.Select(t => t.Measured).Order()]));
            Console.WriteLine($"median: {baseline} {first:0.0} s, {measured} {second:0.0} s, ratio {second / first:0.00}");

            static double Median(double[] sorted) => (sorted[(sorted.Length - 1) / 2] + sorted[sorted.Length / 2]) / 2;
        }
    }
}

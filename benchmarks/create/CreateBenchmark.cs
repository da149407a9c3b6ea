using System.Diagnostics;
using System.Globalization;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Steps;
using ClusterPanel.EndToEnd.Tests.Fixtures;
using ClusterPanel.Infrastructure.Packages;
using Microsoft.Extensions.DependencyInjection;

namespace ClusterPanel.Benchmarks;

/// <summary>Creates a cluster, or replaces one of its masters.</summary>
internal static class CreateBenchmark
{
    // Creates a cluster with the panel on new lab hosts, with three masters and otherwise workers. Prints the same lines as by-hand.
    // Arguments: number of hosts, path of the package. With "replace" after them, the last host replaces a dead master, and the lines are
    // about this, for ../replace/run. With "read" and the paths of two packages, it only reads them, for ../packages/run. It prints how
    // many seconds the second one took, elapsed and of CPU time. With "first", the creation includes the splitting of the package.
    // With "commands", it then times commands on the new cluster.
    public static async Task RunAsync(string[] args)
    {
        if (args[0] == "read")
        {
            await using var services = new ServiceCollection().AddPackages().BuildServiceProvider();
            var reader = services.GetRequiredService<IPackageReader>();

            // A panel has started long before someone registers a package. Here, the first package loads and compiles the code.
            await reader.ReadAsync(args[1], CancellationToken.None);
            var (start, used) = (Stopwatch.GetTimestamp(), Environment.CpuUsage.TotalTime);
            await reader.ReadAsync(args[2], CancellationToken.None);
            var (elapsed, cpu) = (Stopwatch.GetElapsedTime(start), Environment.CpuUsage.TotalTime - used);
            Console.WriteLine($"{elapsed.TotalSeconds:F3} {cpu.TotalSeconds:F3}");
            return;
        }

        await using var scenario = await Scenario.BeginAsync(int.Parse(args[0], CultureInfo.InvariantCulture));
        await scenario.StopProcessWatchAsync();
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var limit = TimeSpan.FromMinutes(25);
        var isReplacement = args is [_, _, "replace"];
        var request = await scenario.RequestAsync([.. hosts.SkipLast(isReplacement ? 1 : 0)], 3, args[1]);
        var package = (await scenario.Backend.Packages.FindAsync(request.PackageId!.Value, CancellationToken.None))!;
        if (!args.Contains("first"))
        {
            var begin = Stopwatch.GetTimestamp();
            await scenario.Backend.Pieces.GetAsync(package, PieceCompression.Zstd, () => Task.CompletedTask, CancellationToken.None);
            Console.WriteLine($"split {Stopwatch.GetElapsedTime(begin).TotalSeconds:F1}");
        }

        var deployment = await scenario.StartAsync(request);
        var ended = await scenario.EndsAsync(deployment, DeploymentStatus.Succeeded, limit);
        if (isReplacement)
        {
            await scenario.Lab.DoAsync("kill", hosts[2].Name);
            deployment = await scenario.StartAsync(new ReplaceMaster(ended.ClusterId, hosts[2].Id, hosts[^1].Id, true, new DrainOptions()));
            ended = await scenario.EndsAsync(deployment, DeploymentStatus.Succeeded, limit);
        }

        Console.WriteLine(await StageTimes.ReadAsync(scenario, ended));
        var received = await scenario.Lab.RunAsync(hosts[^1].Name, "cat /sys/class/net/eth0/statistics/rx_bytes");
        Console.WriteLine(
            $"received {double.Parse(received, CultureInfo.InvariantCulture) / package.Size:F2} of the package's size, on the last host"
        );
        Console.Write($"left {await scenario.Lab.RunAsync(hosts[^1].Name, "du -sh /var/lib/clusterpanel")}");
        Console.WriteLine($"picture {await TimeLine.DrawAsync(scenario, ended, isReplacement ? "replace" : "create")}");
        if (
            (await scenario.LogAsync(deployment)).Any(l =>
                l.Text.Contains("the disk size yet; restarting kubelet", StringComparison.Ordinal)
            )
        )
        {
            Console.WriteLine("race yes");
        }

        if (args.Contains("commands"))
        {
            await TimeCommandsAsync(scenario, ended.ClusterId, hosts[0].Name);
        }
    }

    private static async Task TimeCommandsAsync(Scenario scenario, Guid clusterId, string master)
    {
        using var api = await scenario.ApiAsync();
        Environment.SetEnvironmentVariable("CLUSTERPANEL_URL", scenario.Panel.Address);
        Environment.SetEnvironmentVariable("CLUSTERPANEL_TOKEN", api.DefaultRequestHeaders.Authorization!.Parameter);

        // The first command waits for the panel's first reading of the new cluster. The others run after it has compared the edits too.
        await TimeAsync("get", "nodes");
        await api.GetStringAsync(new Uri($"api/v1/clusters/{clusterId}/state", UriKind.Relative));
        await TimeAsync("get", "nodes");
        await TimeAsync("repair", master, "--dry-run");

        // After two minutes, doctor needs a new reading of the edits, as for a user who comes by. --version only starts the program.
        await Task.Delay(TimeSpan.FromSeconds(125));
        await TimeAsync("--version");
        await TimeAsync("doctor");
        await TimeAsync("backups", "create", "--yes");
        var backup = (await scenario.Backend.Journal.ListAsync(null, 1, CancellationToken.None))[0];
        Console.WriteLine($"backup {(backup.EndedAt - backup.StartedAt)!.Value.TotalSeconds:F1}");

        static async Task TimeAsync(params string[] command)
        {
            var begin = Stopwatch.GetTimestamp();
            await PanelProcess.RunCommandAsync(command);
            Console.WriteLine($"command {Stopwatch.GetElapsedTime(begin).TotalSeconds:F1} {string.Join(' ', command)}");
        }
    }
}

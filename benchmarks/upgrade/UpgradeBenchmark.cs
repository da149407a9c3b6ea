using System.Globalization;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Engine;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.Benchmarks;

/// <summary>Upgrades a cluster while a client uses its API.</summary>
internal static class UpgradeBenchmark
{
    // Creates a cluster on new lab hosts, with three masters and otherwise workers, and upgrades it with the panel. Prints the same lines
    // as by-hand about the upgrade. Arguments: number of hosts, path of the package, path of the new package.
    public static async Task RunAsync(string[] args)
    {
        await using var scenario = await Scenario.BeginAsync(int.Parse(args[0], CultureInfo.InvariantCulture));
        await scenario.StopProcessWatchAsync();
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var created = await scenario.StartAsync(await scenario.RequestAsync(hosts, 3, args[1]));
        await scenario.EndsAsync(created, DeploymentStatus.Succeeded, TimeSpan.FromMinutes(25));
        var next = await scenario.Backend.Packages.RegisterAsync(args[2], CancellationToken.None);

        var clients = await VipClients.StartAsync(scenario.Lab, hosts[^1].Name, "h1", "10.103.97.2", perSecond: 5);
        clients.Mark("upgrade");
        var deployment = await scenario.StartAsync(new UpgradeCluster(created.ClusterId, [next.Id]));
        var ended = await scenario.EndsAsync(deployment, DeploymentStatus.Succeeded, TimeSpan.FromMinutes(40));
        var phase = (await clients.EndAsync())[0];

        Console.WriteLine(await StageTimes.ReadAsync(scenario, ended));
        Console.WriteLine($"picture {await TimeLine.DrawAsync(scenario, ended, "upgrade")}");
        Console.WriteLine($"lost {phase.Failed} of {phase.Requests} requests");
    }
}

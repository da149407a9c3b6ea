using System.Diagnostics;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.Benchmarks;

/// <summary>Measures how soon a panel that nobody looks at has a dead master in its history.</summary>
internal static class DeadMasters
{
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(4);

    /// <summary>Drops all packets for the first master of every tenth cluster. The panel reads the API through it.</summary>
    /// <returns>The seconds for each, sorted.</returns>
    public static async Task<List<double>> MeasureAsync(string data)
    {
        var none = CancellationToken.None;
        await using var backend = await PanelBackend.OpenAsync(data, null);
        var clusters = await backend.ClusterStore.ListAsync(none);
        var before = await backend.History.ListLatestAsync(none);
        if (before.Count(p => p.Level == HealthLevel.Healthy) < clusters.Count)
        {
            throw new InvalidOperationException(
                $"Not all clusters are healthy. {string.Join(' ', before.SelectMany(p => p.Findings).Take(5))}"
            );
        }

        var masters = clusters.Chunk(10).Select(c => c[^1].Spec.ControlPlane.First()).ToList();
        var addresses = string.Join(", ", masters.Select(m => m.Address));
        await NftAsync($"table ip dead {{ chain input {{ type filter hook input priority 0; ip daddr {{ {addresses} }} drop; }}; }}");
        var clock = Stopwatch.StartNew();
        List<double> seconds = [];
        while (masters.Count > 0 && clock.Elapsed < Limit)
        {
            await Task.Delay(TimeSpan.FromSeconds(0.5));
            var degraded = (await backend.History.ListLatestAsync(none)).Where(p => p.Level == HealthLevel.Degraded);
            var found = masters.RemoveAll(m => degraded.Any(p => p.Findings[0].HostId == m.HostId));
            seconds.AddRange(Enumerable.Repeat(clock.Elapsed.TotalSeconds, found));
        }

        await NftAsync("delete table ip dead");
        return masters.Count == 0 ? seconds : throw new TimeoutException($"{masters.Count} dead masters were not noticed.");
    }

    private static Task<string> NftAsync(string command) => Shell.RunAsync("nft", [command], TimeSpan.FromSeconds(10));
}

using ClusterPanel.Core.Engine;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>Hosts whose SSH servers have the settings of hardening guides.</summary>
[Slow]
public sealed class HardenedHostsTests
{
    private static readonly CancellationToken None = CancellationToken.None;

    [Fact]
    public async Task Create_SshServersForbidForwardingAndAllowOneSession_SucceedsAndIsMonitored()
    {
        await using var scenario = await Scenario.BeginAsync(2);
        await Task.WhenAll(scenario.Lab.Hosts.Select(h => scenario.Lab.PlantAsync(h.Name, "no-forwarding", "few-sessions")));

        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var request = await scenario.RequestAsync(hosts, 1, Scenario.Simulator!);

        var report = await scenario.Backend.Preflight.RunAsync(request, null, None);
        var deployment = await scenario.StartAsync(request);
        await scenario.EndsAsync(deployment, DeploymentStatus.Succeeded, TimeSpan.FromMinutes(6));

        Assert.All(report.Rows, r => Assert.Equal("forbidden", r["ssh-forwarding"].Measured));
        var cluster = await scenario.Backend.Clusters.FindAsync(deployment.ClusterId, None);
        Assert.Equal(["h1", "h2"], (await scenario.Backend.Api.ReadAsync(cluster!, None)).Nodes.Select(n => n.Name));
    }
}

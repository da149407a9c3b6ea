using ClusterPanel.Core.Engine;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>What an operator can do with a running deployment: stop it, stop its commands, skip an unreachable worker.</summary>
public sealed class OperatorTests
{
    private static readonly CancellationToken None = CancellationToken.None;
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(12);

    private const string InitRuns = "pgrep -f '[k]ubeadm init --config'";

    [Fact]
    [Slow]
    public async Task Cancel_WhileInitRuns_FinishesInitAndResumeCompletes()
    {
        // ChangeInBrowserTests stops a creation every day.
        await using var scenario = await Scenario.BeginAsync(2);
        var deployment = await BeginSlowInitAsync(scenario);

        await scenario.Backend.Deployments.CancelAsync(deployment.Id, None);
        var canceled = await scenario.EndsAsync(deployment, DeploymentStatus.Canceled, Limit);
        var attempts = await scenario.Backend.Journal.ListAttemptsAsync(deployment.Id, None);
        await scenario.Backend.Deployments.RetryAsync(deployment.Id, null, None);
        await scenario.EndsAsync(deployment, DeploymentStatus.Succeeded, Limit);

        Assert.Equal("Stopped by olga. Use Resume to continue.", canceled.Reason?.English);
        Assert.Equal(StepStatus.Succeeded, Assert.Single(attempts, a => a.Stage == "kubeadm-init").Status);
        Assert.DoesNotContain(attempts, a => a.Stage == "pod-network");
    }

    [Fact]
    [Slow]
    public async Task Stop_WhileInitRuns_EndsItOnTheHostAndResumeUndoesItFirst()
    {
        await using var scenario = await Scenario.BeginAsync(2);
        var deployment = await BeginSlowInitAsync(scenario);

        await scenario.Backend.Deployments.CancelAsync(deployment.Id, None);
        await scenario.Backend.Deployments.StopAsync(deployment.Id, None);
        await scenario.EndsAsync(deployment, DeploymentStatus.Canceled, TimeSpan.FromSeconds(40));
        var stillRuns = await scenario.Lab.TryAsync("h1", InitRuns);
        var leftBehind = (await scenario.Lab.RunAsync("h1", "ls /var/lib/clusterpanel/run | grep kubeadm-init || :")).Trim();
        await scenario.Lab.RunAsync("h1", "rm -f /etc/simulator/faults");
        await scenario.Backend.Deployments.RetryAsync(deployment.Id, null, None);
        await scenario.PassesAsync(deployment, "kubeadm-init", Limit);

        Assert.False(stillRuns);
        Assert.Equal("", leftBehind);
        var log = await scenario.LogAsync(deployment);
        Assert.Contains(log, l => l.Text.StartsWith("Stopping clusterpanel-", StringComparison.Ordinal));
        Assert.Contains(log, l => l.Text.StartsWith("Found an incomplete kubeadm init", StringComparison.Ordinal));
        Assert.Equal(
            [StepStatus.Canceled, StepStatus.Succeeded],
            (await scenario.Backend.Journal.ListAttemptsAsync(deployment.Id, None))
                .Where(a => a.Stage == "kubeadm-init")
                .Select(a => a.Status)
        );
    }

    [Fact]
    [Slow]
    public async Task Skip_WorkerIsSwitchedOff_FinishesWithoutIt()
    {
        await using var scenario = await Scenario.BeginAsync(3);
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var request = await scenario.RequestAsync(hosts, 1, Scenario.Simulator!);
        await scenario.Lab.DoAsync("kill", "h3");
        var deployment = await scenario.StartAsync(request);
        var dead = hosts.Single(h => h.Name == "h3").Id;

        await scenario.UntilAsync(
            deployment,
            (_, attempts) =>
                attempts.Any(a => a.HostId == dead && a.Activity?.English.Contains("Retrying", StringComparison.Ordinal) == true),
            TimeSpan.FromMinutes(2)
        );
        await scenario.Backend.Deployments.SkipAsync(deployment.Id, dead, None);
        var ended = await scenario.EndsAsync(deployment, DeploymentStatus.Succeeded, Limit);

        Assert.Equal("Skipped: h3.", ended.Reason?.English);
        Assert.All((await scenario.Backend.Journal.ListAttemptsAsync(deployment.Id, None)).Where(a => a.HostId == dead), a =>
            Assert.Equal(StepStatus.Skipped, a.Status)
        );
    }

    [Fact]
    public async Task TakeOver_HostOfAnotherPanel_IsRefusedUntilItIsTakenOver()
    {
        await using var scenario = await Scenario.BeginAsync(1);
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var (panel, cluster) = (Guid.NewGuid(), Guid.NewGuid());
        await scenario.Lab.RunAsync(
            "h1",
            $"mkdir -p /var/lib/clusterpanel; echo '{panel} {cluster} 41 elsewhere:1:beef' > /var/lib/clusterpanel/lease"
        );
        var deployment = await scenario.StartAsync(await scenario.RequestAsync(hosts, 1, Scenario.Simulator!));

        var refused = await scenario.EndsAsync(deployment, DeploymentStatus.Failed, Limit);
        await scenario.Backend.Deployments.TakeOverAsync(deployment.Id, hosts[0].Id, None);
        await scenario.PassesAsync(deployment, "claim-host", Limit);

        Assert.Contains($"it belongs to cluster {cluster} of panel {panel}", refused.Reason?.English, StringComparison.Ordinal);
        Assert.Contains(await scenario.LogAsync(deployment), l =>
            l.Host == "h1" && l.Text == $"Taken over by olga from cluster {cluster} of panel {panel}, last written by elsewhere:1:beef."
        );
        Assert.StartsWith(
            $"{panel} {cluster} 41",
            await scenario.Lab.RunAsync("h1", "cat /var/lib/clusterpanel/lease.taken-over"),
            StringComparison.Ordinal
        );
    }

    private static async Task<Deployment> BeginSlowInitAsync(Scenario scenario)
    {
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        await scenario.Lab.SetFaultAsync("h1", "init: slow=20");
        var deployment = await scenario.StartAsync(await scenario.RequestAsync(hosts, 1, Scenario.Simulator!));
        await scenario.UntilHostAsync("h1", InitRuns, Limit);
        return deployment;
    }
}

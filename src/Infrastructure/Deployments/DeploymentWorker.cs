using ClusterPanel.Core.Engine;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace ClusterPanel.Infrastructure.Deployments;

/// <summary>
/// Claims deployments and runs them: new ones, and those whose panel process died. There is no other recovery mechanism, so a
/// restarted panel and a second panel process do the same.
/// </summary>
public sealed class DeploymentWorker(
    IServiceScopeFactory scopes,
    PanelIdentity panel,
    WorkScope work,
    TimeProvider time,
    ILogger<DeploymentWorker> logger
) : BackgroundService
{
    private const int MaxRunning = 20;
    private static readonly TimeSpan CheckInterval = TimeSpan.FromSeconds(1);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var running = new List<Task>();
        try
        {
            while (true)
            {
                running.RemoveAll(t => t.IsCompleted);
                var claimed = time.GetTimestamp();
                if (running.Count >= MaxRunning || await ClaimAsync(stoppingToken) is not { } lease)
                {
                    await Task.Delay(CheckInterval, time, stoppingToken);
                    continue;
                }

                Log.Claimed(logger, lease.DeploymentId, lease.Token);
                running.Add(RunAsync(lease, claimed, stoppingToken));
            }
        }
        catch (OperationCanceledException) when (stoppingToken.IsCancellationRequested)
        {
            // Each run releases its lease, so that the next panel process can continue the work.
            await Task.WhenAll(running);
        }
    }

    private async Task<Lease?> ClaimAsync(CancellationToken stoppingToken)
    {
        try
        {
            await using var scope = scopes.CreateAsyncScope();
            var leases = scope.ServiceProvider.GetRequiredService<IDeploymentLeases>();
            return !work.IsLimited ? await leases.ClaimAsync(panel.Process, stoppingToken)
                : work.ClusterId is { } cluster ? await leases.ClaimOfClusterAsync(panel.Process, cluster, stoppingToken)
                : null;
        }
        catch (Exception e) when (e is not OperationCanceledException)
        {
            Log.ClaimFailed(logger, e);
            return null;
        }
    }

    private async Task RunAsync(Lease lease, long claimed, CancellationToken stoppingToken)
    {
        try
        {
            await using var scope = scopes.CreateAsyncScope();
            await scope.ServiceProvider.GetRequiredService<DeploymentRunner>().RunAsync(lease, claimed, stoppingToken);
            Log.Ended(logger, lease.DeploymentId);
        }
        catch (Exception e)
        {
            Log.RunFailed(logger, lease.DeploymentId, e);
        }
    }
}

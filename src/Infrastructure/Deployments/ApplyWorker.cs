using ClusterPanel.Core.ClusterFiles;
using ClusterPanel.Core.Engine;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace ClusterPanel.Infrastructure.Deployments;

/// <summary>Advances the open applies. None waits for the plans of another.</summary>
internal sealed class ApplyWorker(
    IServiceScopeFactory scopes,
    IApplyStore store,
    WorkScope scope,
    TimeProvider time,
    ILogger<ApplyWorker> logger
) : BackgroundService
{
    // Users start the first change themselves, so an idle panel can look seldom.
    private static readonly TimeSpan Idle = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan Busy = TimeSpan.FromSeconds(1);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        Dictionary<Guid, Task> work = [];
        using var timer = new PeriodicTimer(Busy, time);
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            try
            {
                work = work.Where(w => !w.Value.IsCompleted).ToDictionary();
                var open = await store.ListOpenAsync(stoppingToken);
                foreach (var apply in open.Where(a => scope.Includes(a.ClusterId) && !work.ContainsKey(a.Id)))
                {
                    work[apply.Id] = AdvanceAsync(apply, stoppingToken);
                }

                timer.Period = open.Any(a => a is { Status: ApplyStatus.Running, Reason: null }) ? Busy : Idle;
            }
            catch (Exception e) when (!stoppingToken.IsCancellationRequested)
            {
                Log.NotApplied(logger, e);
            }
        }
    }

    private async Task AdvanceAsync(Apply apply, CancellationToken stop)
    {
        await Task.Yield();
        try
        {
            await using var services = scopes.CreateAsyncScope();
            await services.ServiceProvider.GetRequiredService<ApplyRunner>().AdvanceAsync(apply, stop);
        }
        catch (Exception e) when (!stop.IsCancellationRequested)
        {
            Log.NotApplied(logger, e);
            await Task.Delay(Idle, time, stop);
        }
    }
}

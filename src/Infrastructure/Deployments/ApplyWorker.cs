using ClusterPanel.Core.ClusterFiles;
using ClusterPanel.Core.Engine;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace ClusterPanel.Infrastructure.Deployments;

/// <summary>Advances the open applies. None waits for the plans of another.</summary>
internal sealed class ApplyWorker(
    IServiceScopeFactory scopes,
    IApplyStore store,
    WorkScope scope,
    TimeProvider time,
    ILogger<ApplyWorker> logger
) : PeriodicService(Busy, time)
{
    // Users start the first change themselves, so an idle panel can look seldom.
    private static readonly TimeSpan Idle = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan Busy = TimeSpan.FromSeconds(1);

    private Dictionary<Guid, Task> _work = [];
    private bool _isBusy = true;

    protected override bool BeginsAtOnce => false;

    protected override TimeSpan Period => _isBusy ? Busy : Idle;

    protected override async Task RunOnceAsync(CancellationToken cancellationToken)
    {
        _work = _work.Where(w => !w.Value.IsCompleted).ToDictionary();
        var open = await store.ListOpenAsync(cancellationToken);
        foreach (var apply in open.Where(a => scope.Includes(a.ClusterId) && !_work.ContainsKey(a.Id)))
        {
            _work[apply.Id] = AdvanceAsync(apply, cancellationToken);
        }

        _isBusy = open.Any(a => a is { Status: ApplyStatus.Running, Reason: null });
    }

    protected override void LogFailure(Exception e) => Log.NotApplied(logger, e);

    private async Task AdvanceAsync(Apply apply, CancellationToken cancellationToken)
    {
        await Task.Yield();
        try
        {
            await using var services = scopes.CreateAsyncScope();
            await services.ServiceProvider.GetRequiredService<ApplyRunner>().AdvanceAsync(apply, cancellationToken);
        }
        catch (Exception e) when (!cancellationToken.IsCancellationRequested)
        {
            Log.NotApplied(logger, e);
            await Task.Delay(Idle, Time, cancellationToken);
        }
    }
}

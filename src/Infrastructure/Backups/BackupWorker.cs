using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Monitoring;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace ClusterPanel.Infrastructure.Backups;

/// <summary>Follows the schedules, reports backups to the health, and deletes expired ones. No part waits for another.</summary>
internal sealed class BackupWorker(
    IServiceScopeFactory scopes,
    IBackupStore store,
    PanelBackups panel,
    ClusterViews views,
    WorkScope work,
    TimeProvider time,
    ILogger<BackupWorker> logger
) : PeriodicService(Interval, time)
{
    // Schedules often share their Time, and the backups share the panel's cores and network.
    private const int StartsAtOnce = 2;

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan AfterRefusal = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan Retention = TimeSpan.FromMinutes(10);

    private readonly Dictionary<Guid, (Task Work, DateTimeOffset Began)> _starts = [];
    private (Task Work, DateTimeOffset Began) _deleting = (Task.CompletedTask, default);
    private Dictionary<Guid, BackupState> _states = [];

    /// <returns>The work that this has begun.</returns>
    public async Task<Task> TickAsync(CancellationToken cancellationToken)
    {
        var (before, now) = (_states, Time.GetUtcNow());
        _states = (await store.ListStatesAsync(cancellationToken)).ToDictionary(s => s.Schedule.ClusterId);
        foreach (var (id, state) in _states.Where(s => s.Key != Backup.OfPanel && s.Value != before.GetValueOrDefault(s.Key)))
        {
            views.Set(id, v => v with { Backups = state });
        }

        // A command would end in the middle of a backup that it has not asked for.
        if (work.IsLimited)
        {
            return Task.CompletedTask;
        }

        var due = _states
            .Values.Where(s => s.Schedule.DueAt <= now)
            .Select(s => s.Schedule)
            .Where(s =>
                !_starts.TryGetValue(s.ClusterId, out var last)
                || (last.Work.IsCompleted && (s.Problem is null || now - last.Began >= AfterRefusal))
            )
            .OrderBy(s => _starts.GetValueOrDefault(s.ClusterId).Began)
            .Take(StartsAtOnce - _starts.Values.Count(s => !s.Work.IsCompleted))
            .ToList();
        foreach (var schedule in due)
        {
            _starts[schedule.ClusterId] = (
                RunAsync(
                    s =>
                        schedule.ClusterId == Backup.OfPanel
                            ? panel.RunAsync(schedule, cancellationToken)
                            : s.StartAsync(schedule, cancellationToken),
                    cancellationToken
                ),
                now
            );
        }

        var isNew = _states.Any(s => s.Value.VerifiedAt != before.GetValueOrDefault(s.Key)?.VerifiedAt);
        if (_deleting.Work.IsCompleted && (isNew || now - _deleting.Began >= Retention))
        {
            _deleting = (RunAsync(s => DeleteExpiredAsync(s, cancellationToken), cancellationToken), now);
        }

        return Task.WhenAll(due.Select(s => _starts[s.ClusterId].Work).Append(_deleting.Work));
    }

    protected override Task RunOnceAsync(CancellationToken cancellationToken) => TickAsync(cancellationToken);

    protected override void LogFailure(Exception e) => Log.Failed(logger, e);

    private async Task DeleteExpiredAsync(BackupScheduler scheduler, CancellationToken cancellationToken)
    {
        foreach (var reason in await scheduler.DeleteExpiredAsync(cancellationToken))
        {
            Log.NotDeleted(logger, reason.English);
        }
    }

    private Task RunAsync(Func<BackupScheduler, Task> run, CancellationToken cancellationToken) =>
        LoggedAsync(
            async () =>
            {
                await Task.Yield();
                await using var scope = scopes.CreateAsyncScope();
                await run(scope.ServiceProvider.GetRequiredService<BackupScheduler>());
            },
            cancellationToken
        );
}

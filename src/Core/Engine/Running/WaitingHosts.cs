using System.Collections.Concurrent;

namespace ClusterPanel.Core.Engine;

/// <summary>The hosts of a group that wait until others have completed a stage (<see cref="Stage.After"/>).</summary>
internal sealed class WaitingHosts(DeploymentRun run, IReadOnlyList<Stage> group)
{
    private readonly ConcurrentDictionary<Guid, Stage> _nextStages = new();
    private TaskCompletionSource _changed = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Ends when a waiting host may be able to continue.</summary>
    public Task Changed => Volatile.Read(ref _changed).Task;

    public bool IsEmpty => _nextStages.IsEmpty;

    public IEnumerable<Guid> Ready => _nextStages.Where(w => !MustWait(w.Key, w.Value)).Select(w => w.Key);

    /// <summary>True if the host cannot start the stage yet. It then waits until <see cref="Remove"/>.</summary>
    public bool Holds(Guid host, Stage stage)
    {
        if (!MustWait(host, stage))
        {
            return false;
        }

        _nextStages[host] = stage;
        return true;
    }

    public void Remove(Guid host) => _nextStages.TryRemove(host, out _);

    /// <summary>Reports that a host has completed a stage.</summary>
    public void Completed(Stage stage)
    {
        if (KeepsOrder(stage) || group.Any(s => s.After == stage.Key))
        {
            Interlocked.Exchange(ref _changed, new(TaskCreationOptions.RunContinuationsAsynchronously)).SetResult();
        }
    }

    // Hosts reach such a stage in any order. After a restart of the panel, one could then begin while another's command still runs.
    private static bool KeepsOrder(Stage stage) => stage is { After: not null, Width: 1 };

    private bool MustWait(Guid host, Stage stage)
    {
        if (group.FirstOrDefault(s => s.Key == stage.After) is not { } awaited)
        {
            return false;
        }

        var isToCome = group.SkipWhile(s => s != stage).Contains(awaited) && awaited.Hosts.Any(h => h.Member.HostId == host);
        return (!isToCome && !HaveCompleted(awaited.Hosts, awaited))
            || (KeepsOrder(stage) && !HaveCompleted(stage.Hosts.TakeWhile(h => h.Member.HostId != host), stage));
    }

    private bool HaveCompleted(IEnumerable<StageHost> hosts, Stage stage) =>
        hosts.All(h =>
            run.LastAttempt(stage.Key, h.Member.HostId)?.Status is { } status
            && (status is StepStatus.Succeeded or StepStatus.Skipped || (status == StepStatus.Failed && stage.Optional))
        );
}

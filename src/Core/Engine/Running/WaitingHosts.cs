using System.Collections.Concurrent;

namespace ClusterPanel.Core.Engine;

/// <summary>The hosts of a group that wait until others have completed a stage (<see cref="Stage.After"/>).</summary>
internal sealed class WaitingHosts(DeploymentRun run, IReadOnlyList<Stage> group)
{
    private readonly ConcurrentDictionary<Guid, Stage> _awaited = new();
    private TaskCompletionSource _changed = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Ends when a waiting host may be able to continue.</summary>
    public Task Changed => Volatile.Read(ref _changed).Task;

    public bool IsEmpty => _awaited.IsEmpty;

    public IEnumerable<Guid> Ready => _awaited.Where(w => IsComplete(w.Value)).Select(w => w.Key);

    /// <summary>True if the host cannot start the stage yet. It then waits until <see cref="Remove"/>.</summary>
    public bool Holds(Guid host, Stage stage)
    {
        if (stage.After is null)
        {
            return false;
        }

        var isToCome = group.SkipWhile(s => s != stage).Any(s => s.Key == stage.After && s.Hosts.Any(h => h.Member.HostId == host));
        if (isToCome || group.FirstOrDefault(s => s.Key == stage.After) is not { } awaited || IsComplete(awaited))
        {
            return false;
        }

        _awaited[host] = awaited;
        return true;
    }

    public void Remove(Guid host) => _awaited.TryRemove(host, out _);

    /// <summary>Reports that a host has completed a stage.</summary>
    public void Completed(Stage stage)
    {
        if (group.Any(s => s.After == stage.Key))
        {
            Interlocked.Exchange(ref _changed, new(TaskCreationOptions.RunContinuationsAsynchronously)).SetResult();
        }
    }

    private bool IsComplete(Stage stage) =>
        stage.Hosts.All(h =>
            run.LastAttempt(stage.Key, h.Member.HostId)?.Status is { } status
            && (status is StepStatus.Succeeded or StepStatus.Skipped || (status == StepStatus.Failed && stage.Optional))
        );
}

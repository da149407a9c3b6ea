namespace ClusterPanel.Core.Engine;

/// <summary>
/// Runs a group of stages. Every host goes through them at its own speed. If one fails, the others continue unless they wait for it, and
/// it can be retried in the meantime.
/// </summary>
/// <param name="run">The state of the deployment.</param>
/// <param name="steps">The panel's steps.</param>
/// <param name="undoes">
/// True if the group undoes an earlier stage. It then also runs after a user has stopped the deployment or its commands.
/// </param>
internal sealed class GroupRun(DeploymentRun run, IReadOnlyList<Stage> group, StepCatalog steps, bool undoes = false)
{
    private readonly List<StageWindow> _windows = [.. group.Select(stage => new StageWindow(stage))];
    private readonly WaitingHosts _waiting = new(run, group);
    private Message? _whyWaiting;

    /// <summary>Runs the group. Returns the reason for a failure, or null. Some hosts may then wait for the maintenance window.</summary>
    /// <param name="running">Controls all work of the deployment. Canceled here if another process has taken over.</param>
    public async Task<Message?> RunAsync(CancellationTokenSource running)
    {
        var active = new Dictionary<Guid, Task<bool>>();
        try
        {
            StartHosts(active, running);
            while (true)
            {
                var (changed, completed) = (run.Requests.Changed, _waiting.Changed);

                // The exit and the wait use one snapshot. If the last host ended between two, the loop would wait forever for a request.
                var unfinished = active.Where(a => !a.Value.IsCompleted).Select(a => a.Key).ToHashSet();
                foreach (var host in active.Keys.Intersect(_waiting.Ready).Except(unfinished).ToList())
                {
                    active[host] = RunHostAsync(host, running);
                    unfinished.Add(host);
                }

                if (unfinished.Count == 0)
                {
                    break;
                }

                await Task.WhenAny([.. unfinished.Select(h => active[h]), changed, completed]);
                if (changed.IsCompleted)
                {
                    StartHosts(active, running);
                }
            }

            await Task.WhenAll(active.Values);
            run.WhyPaused = active.Values.All(t => t.Result) ? null : _whyWaiting;
        }
        finally
        {
            _windows.ForEach(w => w.Dispose());
        }

        var failure = _windows.Select(w => w.Failure).FirstOrDefault(f => f is not null);
        return failure is not null || _waiting.IsEmpty || run.Requests.CanceledBy is not null
            ? failure
            : throw new PlanNotRunnableException(EngineMessages.StagesWaitForEachOther);
    }

    // Also called again after a request, because failed hosts can then be retried. Does not restart hosts that are done, running, or have
    // thrown an exception.
    private void StartHosts(Dictionary<Guid, Task<bool>> active, CancellationTokenSource running)
    {
        foreach (var host in group.SelectMany(stage => stage.Hosts).Select(h => h.Member.HostId).Distinct())
        {
            if (!active.TryGetValue(host, out var task) || task is { IsCompletedSuccessfully: true, Result: false })
            {
                active[host] = RunHostAsync(host, running);
            }
        }
    }

    // True if the host has completed or skipped all stages.
    private async Task<bool> RunHostAsync(Guid host, CancellationTokenSource running)
    {
        _waiting.Remove(host);
        await _windows[0].EnterWaveAsync(running.Token);
        try
        {
            return MayEnter(host) && await RunStagesAsync(host, running);
        }
        finally
        {
            _windows[0].LeaveWave();
        }
    }

    // A host of a wave that has begun is completed, so that it does not stay drained. The others wait for the maintenance window, and do
    // not start after too many failures.
    private bool MayEnter(Guid host)
    {
        if (group[0].Wave is null || group.Any(s => run.LastAttempt(s.Key, host) is not null))
        {
            return true;
        }

        if (run.WhyWaiting is { } why)
        {
            _whyWaiting = why;
            return false;
        }

        return CountFailed() <= group[0].MostFailed;
    }

    // Not the failures of the windows, because a host that failed earlier may not have entered its window yet.
    private int CountFailed() =>
        group
            .Where(s => !s.Optional)
            .SelectMany(s => s.Hosts.Select(h => run.LastAttempt(s.Key, h.Member.HostId)))
            .OfType<Attempt>()
            .Count(HasFailed);

    // A host that a user has skipped, or whose failed stage a user retries, continues.
    private bool HasFailed(Attempt last) =>
        last.Status == StepStatus.Failed && run.Requests.SkippedBy(last.HostId) is null && !run.Requests.MayTryAgain(last);

    private async Task<bool> RunStagesAsync(Guid host, CancellationTokenSource running)
    {
        foreach (var window in _windows)
        {
            if (window.Find(host) is { } target && (_waiting.Holds(host, window.Stage) || !await RunHostAsync(window, target, running)))
            {
                return false;
            }

            _waiting.Completed(window.Stage);
        }

        return true;
    }

    private async Task<bool> RunHostAsync(StageWindow window, StageHost host, CancellationTokenSource running)
    {
        var id = host.Member.HostId;
        var last = run.LastAttempt(window.Stage.Key, id);
        if (last is not null && !run.IsToBeRepeated(last))
        {
            if (last.Status is StepStatus.Succeeded or StepStatus.Skipped || (last.Status == StepStatus.Failed && window.Stage.Optional))
            {
                return true;
            }

            if (HasFailed(last))
            {
                window.Fail(id, EngineMessages.StepFailedOnHost(window.Stage, host, last));
                return false;
            }
        }

        window.ClearFailure(id);
        await window.EnterAsync(running.Token);
        try
        {
            if ((!undoes && run.Requests.CanceledBy is not null) || (window.IsClosed && group[0].Wave is null))
            {
                return false;
            }

            if (!await CheckAgainAsync(window, host, last, running.Token))
            {
                return false;
            }

            var attempt = await new AttemptRunner(run, window.Stage, host, steps, undoes).RunAsync(last, running.Token);
            if (attempt.Status == StepStatus.Failed && window.Stage.Optional)
            {
                return true;
            }

            if (attempt.Status == StepStatus.Failed)
            {
                window.Fail(id, EngineMessages.StepFailedOnHost(window.Stage, host, attempt));
            }

            return attempt.Status is StepStatus.Succeeded or StepStatus.Skipped;
        }
        catch (LeaseLostException)
        {
            // This process must not continue, so the other hosts stop at once.
            await running.CancelAsync();
            throw;
        }
        finally
        {
            window.Leave();
        }
    }

    // False if the check that the stage relies on is outdated, and no longer passes.
    private async Task<bool> CheckAgainAsync(StageWindow window, StageHost host, Attempt? last, CancellationToken cancellationToken)
    {
        // The commands of an interrupted attempt can still run.
        if (last?.Status == StepStatus.Running || steps.CheckOf(window.Stage.Step) is not { } step)
        {
            return true;
        }

        var id = host.Member.HostId;
        var check = run.Stages.TakeWhile(s => s.Key != window.Stage.Key).LastOrDefault(s => s.Step == step && s.Includes(host.Member));
        if (check is not { MayRepeat: true } || run.LastAttempt(check.Key, id) is not { } attempt)
        {
            return true;
        }

        if (!HasFailed(attempt) && (last is not null || attempt.Status == StepStatus.Failed || run.Earlier.Contains(attempt.Id)))
        {
            var commands = check.Hosts.Single(h => h.Member.HostId == id);
            attempt = await new AttemptRunner(run, check, commands, steps, undoes).RunAsync(attempt, cancellationToken);
        }

        if (attempt.Status == StepStatus.Failed)
        {
            window.Fail(id, EngineMessages.StepFailedOnHost(check, host, attempt));
        }

        return attempt.Status is StepStatus.Succeeded or StepStatus.Skipped && run.Requests.CanceledBy is null;
    }
}

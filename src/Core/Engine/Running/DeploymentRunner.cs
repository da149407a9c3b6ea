using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Pki;

namespace ClusterPanel.Core.Engine;

/// <summary>
/// Runs a claimed deployment: its stages in order, each on a limited number of hosts at once. It can start at any point. It skips stages
/// that succeeded, unless their result is lost, and resumes interrupted attempts.
/// </summary>
public sealed class DeploymentRunner(
    IDeploymentStore store,
    IDeploymentLeases leases,
    ILogLineStore logLines,
    IClusterStore clusters,
    IPackageStore packages,
    IHostStore hosts,
    ICredentialStore credentials,
    IHostSessions sessions,
    StepCatalog steps,
    PanelIdentity panel,
    LogLimits logLimits,
    TimeProvider time,
    RsaKeys keys,
    BackupVault backups,
    IKubeconfigStore kubeconfigs,
    IPackagePieces pieces,
    IImageStore images,
    IHealthVerdicts verdicts
)
{
    private static readonly TimeSpan WatchInterval = TimeSpan.FromSeconds(1);

    /// <summary>Runs until the deployment ends, the lease is lost, or the process shuts down.</summary>
    /// <param name="lease">The lease of the cluster.</param>
    /// <param name="claimed">This process's timestamp from before it requested the lease.</param>
    /// <param name="shutdown">
    /// Canceled when the process shuts down. The lease is released then, and another process or the next start continues.
    /// </param>
    public async Task RunAsync(Lease lease, long claimed, CancellationToken shutdown)
    {
        using var cancellation = CancellationTokenSource.CreateLinkedTokenSource(shutdown);
        var keeper = new LeaseKeeper(leases, lease, time);
        var renewal = keeper.RunAsync(claimed, cancellation);
        try
        {
            await RunUnderLeaseAsync(lease, cancellation.Token);
        }
        catch (OperationCanceledException) when (shutdown.IsCancellationRequested && !keeper.Lost)
        {
            await leases.ReleaseAsync(lease, CancellationToken.None);
        }
        catch (OperationCanceledException) when (keeper.Lost)
        {
            // Another process continues. This process must write nothing more.
        }
        catch (LeaseLostException) { }
        catch (Exception e)
            when (e
                    is (InvalidOperationException and not ObjectDisposedException and not System.Threading.Channels.ChannelClosedException)
                        or System.Text.Json.JsonException
                        or KeyNotFoundException
            )
        {
            // Ends a deployment whose plan this version cannot run. Otherwise processes would claim and abandon it forever. Errors of an
            // unavailable database are not caught here: the lease expires, and the next process continues.
            await leases.FinishAsync(
                lease,
                DeploymentStatus.Interrupted,
                Redactor.OfShapes.Clean(EngineMessages.DeploymentNotSupported(e)),
                CancellationToken.None
            );
        }
        finally
        {
            await cancellation.CancelAsync();
            await renewal;
        }
    }

    private async Task RunUnderLeaseAsync(Lease lease, CancellationToken cancellationToken)
    {
        var plan = steps.Runnable(await store.ReadPlanAsync(lease.DeploymentId, cancellationToken));
        var cluster = await clusters.FindAsync(lease.ClusterId, cancellationToken)
            ?? throw new PlanNotRunnableException(EngineMessages.ClusterMissing(lease));
        await using var log = await DeploymentLog.OpenAsync(logLines, lease, time, cancellationToken);
        await using var pool = new SessionPool(hosts, sessions, credentials, log.Redactor);
        var attempts = await store.ListAttemptsAsync(lease.DeploymentId, cancellationToken);
        await SayAsync(
            log,
            attempts.Count == 0 ? EngineMessages.DeploymentStarted(plan) : EngineMessages.DeploymentResumed(plan),
            cancellationToken
        );
        var reached = plan.CountReached(cluster.Spec);
        if (await ReadPartsAsync(plan, cluster.Id, reached, cancellationToken) is not { } parts)
        {
            await EndAsync(lease, log, DeploymentStatus.Failed, EngineMessages.PackageNotRegistered, cancellationToken);
            return;
        }

        using var requests = new RunRequests(store, lease.DeploymentId);
        await requests.ReadAsync(cancellationToken);
        var deployment = await store.FindAsync(lease.DeploymentId, cancellationToken);
        var run = new DeploymentRun
        {
            Lease = lease,
            Input = parts[^1].Input,
            Stages = plan.Stages,
            Earlier = [.. attempts.Where(a => a.Status != StepStatus.Running).Select(a => a.Id)],
            Accepted = plan.Accepted ?? [],
            EarlierInputs = parts
                .SkipLast(1)
                .SelectMany(p => p.Stages.Select(s => (s.Key, p.Input)))
                .ToDictionary(s => s.Key, s => s.Input),
            Joining = plan.Joining().Select(m => m.HostId).ToHashSet(),
            LeavingAfterJoin = [.. plan.LeavingAfterJoin()],
            Fence = new Fence(panel.Id, cluster.Id, lease.Token, lease.Owner),
            Leases = leases,
            Clusters = clusters,
            Backups = backups,
            Hosts = hosts,
            Kubeconfigs = kubeconfigs,
            Pieces = pieces,
            Images = images,
            Verdicts = verdicts,
            RequestedAt = deployment?.CreatedAt ?? default,
            Kind = deployment?.Kind ?? default,
            Log = log,
            Sessions = pool,
            Requests = requests,
            LogLimits = logLimits,
            Time = time,
            Keys = keys,
            Start = plan.Start,
        };
        foreach (var attempt in attempts.OrderBy(a => a.Number))
        {
            run.Add(attempt);
        }

        foreach (var (stage, host) in plan.Stages.SelectMany(s => s.Hosts.Select(h => (Stage: s, Host: h.Member))))
        {
            if (
                run.LastAttempt(stage.Key, host.HostId) is { Status: StepStatus.Succeeded } last
                && plan.DoesNotLast(stage, host, s => run.LastAttempt(s.Key, host.HostId)?.Status)
            )
            {
                run.Repeat(last);
            }
        }

        RepeatUndone(plan, run);
        RepeatJudged(plan, run);
        var record = new RecordKeeper(run, plan, cluster.Spec, steps);
        var reason = await RunStagesAsync(run, plan, record, reached, cancellationToken);
        if (reason is not null || requests.CanceledBy is not null)
        {
            await record.AfterFailureAsync(cancellationToken);
        }

        if (requests.CanceledBy is { } by)
        {
            await EndAsync(lease, log, DeploymentStatus.Canceled, EngineMessages.DeploymentStopped(by, run.NotStopped), cancellationToken);
        }
        else if (reason is not null)
        {
            await EndAsync(lease, log, DeploymentStatus.Failed, reason, cancellationToken);
        }
        else if (run.WhyPaused is { } why)
        {
            await EndAsync(lease, log, DeploymentStatus.Waiting, why, cancellationToken);
        }
        else
        {
            await SucceedAsync(run, plan, attempts, cancellationToken);
        }
    }

    // The plan's parts with the inputs of their steps. Null if a package that hosts still need is no longer registered.
    private async Task<IReadOnlyList<(PlanInput Input, IReadOnlyList<Stage> Stages)>?> ReadPartsAsync(
        Plan plan,
        Guid clusterId,
        int reached,
        CancellationToken cancellationToken
    )
    {
        var parts = new List<(PlanInput, IReadOnlyList<Stage>)>();
        foreach (var (spec, stages) in plan.Parts())
        {
            var package = await packages.FindAsync(spec.PackageId, cancellationToken);
            if (package is null && parts.Count >= reached && Plan.SendsPackage(stages))
            {
                return null;
            }

            parts.Add((new PlanInput(clusterId, spec, package), stages));
        }

        return parts;
    }

    // Returns the reason for a failure. Null if all stages succeeded, a user stopped the deployment, or it pauses.
    private async Task<Message?> RunStagesAsync(
        DeploymentRun run,
        Plan plan,
        RecordKeeper record,
        int reached,
        CancellationToken cancellationToken
    )
    {
        using var work = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        using var watched = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var watch = WatchAsync(run, watched.Token);
        try
        {
            foreach (var (index, (spec, stages)) in plan.Parts().Index())
            {
                foreach (var group in Groups(stages))
                {
                    run.WhyPaused = WhyPauseBefore(group, plan, run);
                    var reason = run.WhyPaused is null
                        ? await record.BeforeAsync(group, cancellationToken) ?? await new GroupRun(run, group, steps).RunAsync(work)
                        : null;
                    if (reason is not null || run.Requests.CanceledBy is not null)
                    {
                        await UndoAsync(run, plan, group[0], work);
                        return reason;
                    }

                    if (run.WhyPaused is not null)
                    {
                        return null;
                    }
                }

                if (index >= reached && index < plan.Milestones?.Count)
                {
                    await SayAsync(run.Log, EngineMessages.MilestoneReached(spec), cancellationToken);
                    await leases.ReachAsync(run.Lease, spec, plan.NeededPackageId(index + 1), cancellationToken);
                }
            }

            return null;
        }
        finally
        {
            await watched.CancelAsync();
            await watch;
        }
    }

    // Undoes the last stage that must not last, unless the turn of the one that undoes it was before the stage that failed or was stopped.
    private async Task UndoAsync(DeploymentRun run, Plan plan, Stage ended, CancellationTokenSource work)
    {
        if (
            plan.LastUndone(s => run.HasBegun([s])) is { } last
            && plan.Stages.SkipWhile(s => s.Key != ended.Key).Any(s => s.Key == last.Undo.Key)
        )
        {
            await new GroupRun(run, [last.Undo], steps, undoes: true).RunAsync(work);
        }
    }

    // After an earlier failure or stop, a stage was undone before its turn. It runs again, and so does the one that undoes it.
    private static void RepeatUndone(Plan plan, DeploymentRun run)
    {
        if (plan.LastUndone(s => run.HasBegun([s])) is not { } last)
        {
            return;
        }

        var isComplete = plan
            .Stages.SkipWhile(s => s.Key != last.Undone.Key)
            .TakeWhile(s => s.Key != last.Undo.Key)
            .All(s => s.Optional || s.Hosts.All(h => run.HasSucceeded(s, h.Member)));
        foreach (var host in last.Undo.Hosts.Select(h => h.Member.HostId))
        {
            if (run.LastAttempt(last.Undone.Key, host) is { } undone && run.LastAttempt(last.Undo.Key, host) is { } undo)
            {
                var isNewer = undone.StartedAt > undo.StartedAt;
                if (!isComplete || isNewer)
                {
                    run.Repeat(undo);
                }

                if (!isComplete && !isNewer)
                {
                    run.Repeat(undone);
                }
            }
        }
    }

    // The stages that a judge sums up are optional, so a retry would only repeat its verdict.
    private static void RepeatJudged(Plan plan, DeploymentRun run)
    {
        foreach (var judge in plan.Stages.Where(s => s.JudgesFrom is not null && !s.Hosts.All(h => run.HasSucceeded(s, h.Member))))
        {
            var judged = plan.Stages.SkipWhile(s => s.Key != judge.JudgesFrom).TakeWhile(s => s.Key != judge.Key);
            var attempts = judged.SelectMany(s => s.Hosts.Select(h => run.LastAttempt(s.Key, h.Member.HostId))).OfType<Attempt>();
            foreach (var attempt in attempts.Where(_ => run.HasBegun([judge])))
            {
                run.Repeat(attempt);
            }
        }
    }

    // A deployment can wait before its first stage, and before others that allow it.
    private static Message? WhyPauseBefore(IReadOnlyList<Stage> group, Plan plan, DeploymentRun run) =>
        group is [var first, ..] && (first.MayPause || first.Key == plan.Stages[0].Key) && !run.HasBegun(group) ? run.WhyWaiting : null;

    // From now on, the plan's spec is the cluster's.
    private async Task SucceedAsync(DeploymentRun run, Plan plan, IReadOnlyList<Attempt> earlier, CancellationToken cancellationToken)
    {
        var result = new DeploymentResult(run, plan);
        var reason = result.Remarks(earlier);
        await SayEndAsync(run.Log, DeploymentStatus.Succeeded, reason, cancellationToken);
        await leases.SucceedAsync(run.Lease, result.Spec, reason, cancellationToken);
    }

    // A group consists of a stage and the following ones with WithPrevious.
    internal static IEnumerable<IReadOnlyList<Stage>> Groups(IReadOnlyList<Stage> stages)
    {
        var group = new List<Stage>();
        foreach (var stage in stages)
        {
            if (group.Count > 0 && !stage.WithPrevious)
            {
                yield return group;
                group = [];
            }

            group.Add(stage);
        }

        yield return group;
    }

    private static async Task WatchAsync(DeploymentRun run, CancellationToken cancellationToken)
    {
        while (!cancellationToken.IsCancellationRequested)
        {
            try
            {
                await run.Requests.ReadAsync(cancellationToken);
                await run.StoreReportsAsync(cancellationToken);
                await Task.Delay(WatchInterval, run.Time, cancellationToken);
            }
            catch (OperationCanceledException)
            {
                return;
            }
            catch (Exception)
            {
                // The database does not respond, or the lease is lost. The lease keeper decides whether the work must stop.
                await Task.Delay(WatchInterval, run.Time, CancellationToken.None);
            }
        }
    }

    private async Task EndAsync(
        Lease lease,
        DeploymentLog log,
        DeploymentStatus status,
        Message? reason,
        CancellationToken cancellationToken
    )
    {
        reason = reason is null ? null : log.Redactor.Clean(reason);
        await SayEndAsync(log, status, reason, cancellationToken);
        await leases.FinishAsync(lease, status, reason, cancellationToken);
    }

    private static async Task SayEndAsync(DeploymentLog log, DeploymentStatus status, Message? reason, CancellationToken cancellationToken)
    {
        await SayAsync(log, EngineMessages.DeploymentEnded(status, reason), cancellationToken);
        await log.FlushAsync(cancellationToken);
    }

    private static ValueTask SayAsync(DeploymentLog log, Message text, CancellationToken cancellationToken) =>
        log.WriteAsync("", "", LineSource.Panel, text, cancellationToken);
}

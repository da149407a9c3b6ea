using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Engine;

/// <summary>Runs an attempt of an <see cref="IStep"/> on a host. Only here, an exception turns into the status Failed.</summary>
/// <param name="run">The state of the deployment.</param>
/// <param name="host">The host with its commands.</param>
/// <param name="steps">The panel's steps.</param>
/// <param name="undoes">True if the stage undoes an earlier one. A user who stops the commands on hosts does not stop it.</param>
internal sealed class AttemptRunner(DeploymentRun run, Stage stage, StageHost host, StepCatalog steps, bool undoes)
{
    private Attempt _attempt = null!;
    private AttemptScope _scope = null!;
    private BackgroundCommands _background = null!;

    /// <summary>
    /// Runs an attempt, or resumes one that an earlier process has not completed. The returned attempt has ended and is stored.
    /// </summary>
    /// <param name="last">The last attempt of this stage on this host, or null.</param>
    /// <param name="cancellationToken">
    /// Canceled when the lease is lost or the process ends. The attempt then stays Running, so that another process can resume it.
    /// </param>
    public async Task<Attempt> RunAsync(Attempt? last, CancellationToken cancellationToken)
    {
        var resumed = last is { Status: StepStatus.Running };
        _attempt = resumed ? last! : await BeginAsync(last, cancellationToken);
        _scope = new AttemptScope(run, stage, host, _attempt);
        _background = new BackgroundCommands(_scope);

        using var work = CancellationTokenSource.CreateLinkedTokenSource(
            cancellationToken,
            undoes ? CancellationToken.None : run.Requests.Stopped,
            run.Requests.Skipped(host.Member.HostId)
        );
        try
        {
            work.Token.ThrowIfCancellationRequested();
            await _scope.SayAsync(EngineMessages.AttemptStarted(stage, _attempt, resumed), cancellationToken);
            await RunWithRetriesAsync(resumed, work.Token);
            return await EndAsync(StepStatus.Succeeded, EngineMessages.StepSucceeded(stage), cancellationToken);
        }
        catch (LeaseLostException)
        {
            throw;
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
        {
            throw;
        }
        catch (OperationCanceledException) when (run.Requests.SkippedBy(host.Member.HostId) is { } by)
        {
            return await EndAsync(StepStatus.Skipped, EngineMessages.StepSkipped(stage, by), cancellationToken);
        }
        catch (OperationCanceledException) when (run.Requests.CanceledBy is { } by)
        {
            if (run.Requests.Stopped.IsCancellationRequested)
            {
                await StopAsync(cancellationToken);
            }

            return await EndAsync(StepStatus.Canceled, EngineMessages.StepStopped(stage, by), cancellationToken);
        }
        catch (Exception e)
        {
            var message = e is HostException ? e.Reason : EngineMessages.InternalError(e);
            await _scope.SayAsync(EngineMessages.StepFailed(stage, message), cancellationToken);
            _attempt.Failure = (await DescribeAsync(e, message, cancellationToken)).Clean(run.Log.Redactor);
            return await EndAsync(StepStatus.Failed, null, cancellationToken);
        }
    }

    // Stops the commands on the host and lets the step restore what must not stay incomplete.
    private async Task StopAsync(CancellationToken cancellationToken)
    {
        try
        {
            await _background.StopAsync(cancellationToken);
        }
        catch (HostException e)
        {
            await _scope.SayAsync(EngineMessages.CommandsNotStopped(e), cancellationToken);
            run.NotStopped.Add(EngineMessages.StepMayStillRun(stage, host.Member, e));
            return;
        }

        try
        {
            await steps.Find(stage.Step).AfterStopAsync(new StepContext(_scope, cancellationToken));
        }
        catch (HostException e)
        {
            var message = EngineMessages.StepNotCleanedUp(stage, host.Member, e);
            await _scope.SayAsync(message, cancellationToken);
            run.NotStopped.Add(message);
        }
    }

    private async Task<Attempt> BeginAsync(Attempt? last, CancellationToken cancellationToken)
    {
        var attempt = new Attempt
        {
            DeploymentId = run.Lease.DeploymentId,
            Stage = stage.Key,
            HostId = host.Member.HostId,
            Number = (last?.Number ?? 0) + 1,
            StartedAt = run.Time.GetUtcNow(),
        };
        await run.Leases.AddAttemptAsync(run.Lease, attempt, cancellationToken);
        run.Add(attempt);
        return attempt;
    }

    private async Task<Attempt> EndAsync(StepStatus status, Message? message, CancellationToken cancellationToken)
    {
        if (message is not null)
        {
            await _scope.SayAsync(message, cancellationToken);
        }

        // Stores the log first. Once an attempt has ended, nobody reads its remaining output. Until then, its activity may be stored at any
        // moment, and its status with it.
        await run.Log.FlushAsync(cancellationToken);
        _attempt.Status = status;
        _attempt.EndedAt = run.Time.GetUtcNow();
        _attempt.Activity = status == StepStatus.Succeeded && _scope.Remark is { } remark ? run.Log.Redactor.Clean(remark) : null;
        await run.Leases.UpdateAttemptAsync(run.Lease, _attempt, cancellationToken);
        return _attempt;
    }

    // Retries after a lost connection, on a busy host or with a full disk, with increasing pauses up to a limit. All other failures need a
    // user. After a stop request there is no retry.
    private async Task RunWithRetriesAsync(bool resumed, CancellationToken cancellationToken)
    {
        // Background commands and uploads are excluded, because they resume.
        var longestTimeout = host
            .Commands.Where(c => c.Kind is CommandKind.Read or CommandKind.Change)
            .Select(c => c.Timeout)
            .DefaultIfEmpty()
            .Max();
        var backOff = new BackOff(run.Time, stage.Optional ? BackOff.Short : BackOff.Long, longestTimeout);
        while (true)
        {
            try
            {
                if (resumed)
                {
                    await _background.ReattachAsync(cancellationToken);
                }

                await steps.Find(stage.Step).RunAsync(new StepContext(_scope, cancellationToken));
                return;
            }
            catch (HostException e)
            {
                if (
                    await WhyRetryAsync(e, cancellationToken) is not { } why
                    || run.Requests.CanceledBy is not null
                    || backOff.Next() is not { } wait
                )
                {
                    throw;
                }

                await run.Sessions.DropAsync(host.Member.HostId);
                await _scope.SayAsync(EngineMessages.RetryPlanned(why, wait, backOff), cancellationToken);
                run.Report(_attempt, EngineMessages.Retrying(why, backOff, e.Kind));
                using var pause = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, run.Requests.Canceled);
                await Task.Delay(wait, run.Time, pause.Token);
                resumed = true;
            }
        }
    }

    // Why a retry can succeed, or null if it cannot. A command that fails because of a full disk can print any error or none.
    private async Task<Message?> WhyRetryAsync(HostException e, CancellationToken cancellationToken) =>
        e.Kind switch
        {
            FailureKind.Network or FailureKind.Busy => e.Reason,
            FailureKind.Permanent when LostSystemd.IsCauseOf(e) => e.Reason + " " + EngineMessages.SystemdWentAway,
            FailureKind.Permanent when LostApi.IsCauseOf(e, host.Commands) => e.Reason,
            FailureKind.Permanent when await FullDisk.FindAsync(_scope, cancellationToken) is { } full => e.Reason + " " + full,
            FailureKind.Permanent when ReportsFullDisk(e) => e.Reason + " " + EngineMessages.DiskWasFull,
            _ => null,
        };

    // The disk can have free space again when the panel checks it. dash reports every failed write as an I/O error.
    private static bool ReportsFullDisk(HostException e) =>
        e is CommandFailedException { LastLines: var lines }
        && lines.Any(l =>
            l.Contains("No space left on device", StringComparison.Ordinal) || l.EndsWith("echo: I/O error", StringComparison.Ordinal)
        );

    private async Task<StepFailure> DescribeAsync(Exception e, Message message, CancellationToken cancellationToken)
    {
        if (e is not HostException failure)
        {
            return new StepFailure(FailureKind.Permanent, message) { Code = message.Code };
        }

        var command = failure as CommandFailedException;
        return new StepFailure(failure.Kind, message)
        {
            Code = command?.Cause?.Code ?? message.Code,
            Command = command?.Summary,
            ExitCode = command?.ExitCode,
            LastLines = command?.LastLines ?? [],
            Evidence = command is null ? [] : await EvidenceScript.CollectAsync(run, host.Member, _attempt, cancellationToken),
        };
    }
}

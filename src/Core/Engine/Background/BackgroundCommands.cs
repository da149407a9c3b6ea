using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Engine;

/// <summary>Runs planned commands in systemd units on the target, so that they survive a lost connection and a killed panel.</summary>
internal sealed class BackgroundCommands(AttemptScope scope)
{
    private static readonly TimeSpan HousekeepingTimeout = TimeSpan.FromMinutes(1);

    // Without a pause, a command that prints little but steadily would keep a core busy with reading it, on the host and in the panel.
    private const int LittleOutput = 16 * 1024;
    private static readonly TimeSpan FollowPause = TimeSpan.FromMilliseconds(25);

    /// <summary>
    /// Runs a planned background command and waits for its end. Follows the existing unit if this attempt has already started it.
    /// </summary>
    /// <exception cref="CommandFailedException">The command failed.</exception>
    /// <exception cref="CommandInterruptedException">The command stopped early.</exception>
    public async Task RunAsync(PlannedCommand command, ReadOnlyMemory<byte> input, CancellationToken cancellationToken)
    {
        var unit = scope.UnitOf(command.Key);
        await scope.BeginAsync(command, scope.Target, cancellationToken);
        var session = await scope.SessionAsync(scope.Target, cancellationToken);
        var start = new HostCommand(
            command.Sentence,
            scope.Run.Fence.Guard(unit.Start(scope.Run.Fence.Guard(command.Script))),
            TimeSpan.FromMinutes(1)
        )
        {
            Input = input,
        };
        await scope.ThrowIfFailedAsync(await session.RunAsync(start, cancellationToken), scope.Target, command, cancellationToken);
        var end = await FollowAsync(unit, command, scope.StartOf(unit), command.Timeout, cancellationToken);
        if (!end.Ended)
        {
            throw new CommandInterruptedException(scope.Target.HostName, command.Sentence, end.WhyNotEnded);
        }

        try
        {
            await scope.ThrowIfFailedAsync(
                new CommandResult(end.ExitCode, "", string.Join('\n', end.LastLines)),
                scope.Target,
                command,
                cancellationToken
            );
        }
        catch (CommandFailedException e) when (e.Kind == FailureKind.Busy)
        {
            // The next attempt must start the command again and not read this result.
            await ForgetAsync(unit, cancellationToken);
            throw;
        }
    }

    /// <summary>
    /// Follows every background command that this attempt started before the panel stopped or the connection was lost, and reads the rest
    /// of its output. Deletes the result of a command that was interrupted or has failed, possibly because of the same outage. The step
    /// then checks the host and decides what to do.
    /// </summary>
    public async Task ReattachAsync(CancellationToken cancellationToken)
    {
        foreach (var command in await ListStartedAsync(cancellationToken))
        {
            var unit = scope.UnitOf(command.Key);
            await scope.SayAsync(EngineMessages.UnitFound(unit), cancellationToken);
            var end = await FollowAsync(unit, command, scope.StartOf(unit), command.Timeout, cancellationToken);
            if (!end.Ended || end.ExitCode != 0)
            {
                var outcome = end.Ended ? EngineMessages.UnitFailed(end.ExitCode) : end.WhyNotEnded;
                await scope.SayAsync(EngineMessages.UnitWithoutSuccess(unit, outcome), cancellationToken);
                await ForgetAsync(unit, cancellationToken);
            }
        }
    }

    /// <summary>Stops this attempt's commands on the host and reads the rest of their output.</summary>
    public async Task StopAsync(CancellationToken cancellationToken)
    {
        var started = await ListStartedAsync(cancellationToken);
        foreach (var command in started)
        {
            var unit = scope.UnitOf(command.Key);
            await scope.SayAsync(EngineMessages.UnitStopping(unit), cancellationToken);
            await HousekeepAsync(EngineMessages.StopUnit(unit), scope.Run.Fence.Check(unit.Stop()), cancellationToken);
            await FollowAsync(unit, command, scope.Run.Time.GetTimestamp(), HousekeepingTimeout, cancellationToken);
        }

        // Deleting a unit's files needs the host's lock, which is held as long as any of these commands runs.
        foreach (var command in started)
        {
            await ForgetAsync(scope.UnitOf(command.Key), cancellationToken);
        }
    }

    // The planned background commands that this attempt has started on the host, running or not. Without any in the plan, the stage may be
    // about a host that is permanently off. Other hosts then do the work.
    private async Task<IReadOnlyList<PlannedCommand>> ListStartedAsync(CancellationToken cancellationToken)
    {
        var planned = scope.Commands.Where(c => c.Kind == CommandKind.Background).ToList();
        if (planned.Count == 0)
        {
            return [];
        }

        var session = await scope.SessionAsync(scope.Target, cancellationToken);
        var prefix = scope.UnitPrefix;
        var list = await session.RunAsync(
            new HostCommand(EngineMessages.CheckStartedCommands, BackgroundUnit.ListStarted(prefix), TimeSpan.FromSeconds(30)),
            cancellationToken
        );
        var names = HostAnswer.Read(scope.Target.HostName, EngineMessages.StartedCommands, list.Output, output =>
            output.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries).ToHashSet()
        );

        // Every process that runs this attempt computes the same names from the stored plan. A host could list thousands of others, and the
        // panel would wait for each.
        return [.. planned.Where(c => names.Contains(scope.UnitOf(c.Key).Name))];
    }

    public async Task ForgetAsync(BackgroundUnit unit, CancellationToken cancellationToken)
    {
        scope.ForgetStart(unit);
        await HousekeepAsync(EngineMessages.RemoveUnit(unit), scope.Run.Fence.Guard(unit.Forget()), cancellationToken);
        await scope.Run.Log.WriteAsync([], new StreamOffsets(unit.Name, 0, 0), cancellationToken);
    }

    // Manages the panel's own units on the host. This is not part of a step and therefore not in the plan.
    private async Task HousekeepAsync(Message sentence, string script, CancellationToken cancellationToken)
    {
        var session = await scope.SessionAsync(scope.Target, cancellationToken);
        var result = await session.RunAsync(new HostCommand(sentence, script, HousekeepingTimeout), cancellationToken);
        await scope.ThrowIfFailedAsync(result, scope.Target, new("housekeeping", CommandKind.Change, sentence, script), cancellationToken);
    }

    private async Task<UnitFollower> FollowAsync(
        BackgroundUnit unit,
        PlannedCommand command,
        long startTime,
        TimeSpan limit,
        CancellationToken cancellationToken
    )
    {
        var notices = new WaitNotices(scope, EngineMessages.EndOfCommand(command));
        var reading = ReadToEndAsync(unit, command, startTime, limit, notices, cancellationToken);
        await notices.DuringAsync(reading, cancellationToken);
        return await reading;
    }

    private async Task<UnitFollower> ReadToEndAsync(
        BackgroundUnit unit,
        PlannedCommand command,
        long startTime,
        TimeSpan limit,
        WaitNotices notices,
        CancellationToken cancellationToken
    )
    {
        var offsets = await scope.Run.Log.ReadOffsetsAsync(unit.Name, cancellationToken);
        var follower = new UnitFollower(unit, offsets);
        var output = new OutputLimit(scope.Run.LogLimits, offsets.Output + offsets.Error);
        var onlyOutputFollows = false;
        while (true)
        {
            var session = await scope.SessionAsync(scope.Target, cancellationToken);
            var follow = new HostCommand(EngineMessages.FollowUnit(unit), follower.Command, TimeSpan.FromSeconds(40));
            var result = await session.RunAsync(follow, cancellationToken);
            if (!result.Succeeded)
            {
                throw new CommandFailedException(scope.Target.HostName, follow.Summary, result.ExitCode, result.LastLines(5));
            }

            var lines = HostAnswer.Read(scope.Target.HostName, EngineMessages.UnitOutput(unit), () => follower.Take(result.RawOutput.Span));
            await LogAsync(output.Take(lines), follower.Offsets, cancellationToken);
            foreach (var line in lines)
            {
                notices.See(line);
            }

            if (follower.Progress is { } progress)
            {
                notices.See(new OutputLine(LineSource.Output, progress));
                scope.Report(EngineMessages.CommandProgress(command, progress));
            }

            if (follower.Finished)
            {
                IReadOnlyList<OutputLine> rest = [];
                if (follower.Offsets is { Output: >= BackgroundUnit.HeadBytes } or { Error: >= BackgroundUnit.HeadBytes })
                {
                    var ends = await session.RunAsync(
                        new HostCommand(EngineMessages.ReadUnitEnds(unit), unit.Ends(), TimeSpan.FromSeconds(40)),
                        cancellationToken
                    );
                    var (last, missing) = HostAnswer.Read(scope.Target.HostName, EngineMessages.UnitOutput(unit), () =>
                        UnitFollower.ReadEnds(ends.RawOutput.Span)
                    );
                    output.Drop(missing);
                    rest = output.Take(last);
                }

                await LogAsync([.. rest, .. output.End()], follower.Offsets, cancellationToken);
                return follower;
            }

            if (follower.OnlyOutputFollows && !onlyOutputFollows)
            {
                // The command may have ended long ago, while the connection was lost.
                (onlyOutputFollows, startTime) = (true, scope.Run.Time.GetTimestamp());
            }

            if (scope.Run.Time.GetElapsedTime(startTime) > limit)
            {
                throw new CommandFailedException(scope.Target.HostName, EngineMessages.UnitRunsTooLong(unit, limit), 1, follower.LastLines);
            }

            if (result.RawOutput.Length < LittleOutput)
            {
                await Task.Delay(FollowPause, scope.Run.Time, cancellationToken);
            }
        }
    }

    private async Task LogAsync(IReadOnlyList<OutputLine> lines, StreamOffsets offsets, CancellationToken cancellationToken)
    {
        if (lines.Count > 0)
        {
            var now = scope.Run.Time.GetUtcNow();
            await scope.Run.Log.WriteAsync(
                [
                    .. lines.Select(l => new NewLogLine(now, scope.Stage.Key, scope.Target.HostName, l.Stream, l.Text)
                    {
                        Message = l.Message,
                    }),
                ],
                offsets,
                cancellationToken
            );
        }
    }
}

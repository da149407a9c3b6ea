using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Engine;

/// <summary>The context of an attempt: the commands of the plan, sessions, the log, and the results of commands.</summary>
internal sealed class AttemptScope(DeploymentRun run, Stage stage, StageHost stageHost, Attempt attempt)
{
    private readonly Dictionary<string, long> _unitStarts = [];

    public DeploymentRun Run => run;

    public Stage Stage => stage;

    /// <summary>The planned commands of the target.</summary>
    public IReadOnlyList<PlannedCommand> Commands => stageHost.Commands;

    /// <summary>The host that the step changes.</summary>
    public ClusterMember Target => stageHost.Member;

    /// <summary>Sets the attempt's activity.</summary>
    public void Report(Message? activity) => run.Report(attempt, activity);

    public Message? Remark { get; set; }

    /// <summary>The unit in which this attempt runs a command on the target.</summary>
    public BackgroundUnit UnitOf(string key) => BackgroundUnit.For(run.Lease.DeploymentId, stage.Key, Target.HostName, attempt.Number, key);

    /// <summary>When this process first followed a unit. A lost connection does not extend the unit's time limit.</summary>
    public long StartOf(BackgroundUnit unit)
    {
        _unitStarts.TryAdd(unit.Name, run.Time.GetTimestamp());
        return _unitStarts[unit.Name];
    }

    /// <summary>Forgets when a unit started, because it will run again.</summary>
    public void ForgetStart(BackgroundUnit unit) => _unitStarts.Remove(unit.Name);

    /// <summary>The common prefix of all units of this attempt.</summary>
    public string UnitPrefix => BackgroundUnit.Prefix(run.Lease.DeploymentId, stage.Key, Target.HostName, attempt.Number);

    /// <summary>Finds a planned command. Steps cannot run any other.</summary>
    public PlannedCommand Find(StepCommand command) =>
        stageHost.Commands.SingleOrDefault(c => c.Key == command.Key && c.Kind == command.Kind)
        ?? throw new PlanNotRunnableException(EngineMessages.CommandNotPlanned(stage, command.Key, command.Kind));

    public Task<IHostSession> SessionAsync(ClusterMember member, CancellationToken cancellationToken) =>
        run.Sessions.GetAsync(member.HostId, member.HostName, cancellationToken);

    /// <summary>Writes a message of the panel to the log.</summary>
    public ValueTask SayAsync(Message text, CancellationToken cancellationToken) =>
        run.Log.WriteAsync(stage.Key, Target.HostName, LineSource.Panel, text, cancellationToken);

    /// <summary>Announces a command in the log and as the attempt's activity. Stores the log before the command changes anything.</summary>
    public async Task BeginAsync(PlannedCommand command, ClusterMember member, CancellationToken cancellationToken)
    {
        var sentence = member == Target ? command.Sentence : EngineMessages.CommandOnOtherHost(command, member);
        Report(
            command.Kind == CommandKind.Background
                ? EngineMessages.CommandInBackground(sentence, run.Time.GetUtcNow(), command.Timeout)
                : sentence
        );
        await SayAsync(sentence, cancellationToken);
        await run.Log.FlushAsync(cancellationToken);
    }

    /// <summary>Writes the output of a command to the log, within limits.</summary>
    public async Task LogAsync(ClusterMember member, LineSource stream, string text, CancellationToken cancellationToken)
    {
        if (text.TrimEnd('\n') is not { Length: > 0 } output)
        {
            return;
        }

        var limit = new OutputLimit(run.LogLimits, 0);
        var lines = limit.Take([.. output.Split('\n').Select(l => new OutputLine(stream, l))]);
        foreach (var line in lines.Concat(limit.End()))
        {
            await run.Log.WriteAsync(stage.Key, member.HostName, line.Stream, line.Message ?? line.Text, cancellationToken);
        }
    }

    /// <summary>Throws if a command behind the fence has failed.</summary>
    /// <remarks>
    /// If a host reports a higher token, the panel checks the lease in the database. If it relied on the host alone, it would stop without
    /// a result, claim the deployment again, and repeat this forever.
    /// </remarks>
    public async Task ThrowIfFailedAsync(
        CommandResult result,
        ClusterMember member,
        PlannedCommand command,
        CancellationToken cancellationToken
    )
    {
        if (result.ExitCode != Fence.Outdated)
        {
            ThrowIfFailed(result, member, command);
            return;
        }

        if (!await run.Leases.RenewAsync(run.Lease, cancellationToken))
        {
            throw new LeaseLostException(run.Lease);
        }

        throw new CommandFailedException(member.HostName, command.Sentence, result.ExitCode, run.Fence.Disputed(result.LastLine))
        {
            CommandKey = command.Key,
        };
    }

    /// <summary>Throws if a command has failed.</summary>
    public void ThrowIfFailed(CommandResult result, ClusterMember member, PlannedCommand command)
    {
        if (result.Succeeded)
        {
            return;
        }

        var kind = result.ExitCode switch
        {
            Fence.Busy => FailureKind.Busy,
            Fence.Foreign => FailureKind.Foreign,
            // The command ran on another master on behalf of this host. It fails while the API server or etcd is unavailable.
            _ when member != Target => FailureKind.Network,
            _ => FailureKind.Permanent,
        };
        throw new CommandFailedException(member.HostName, command.Sentence, result.ExitCode, result.FailureLines, kind)
        {
            CommandKey = command.Key,
        };
    }
}

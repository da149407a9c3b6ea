namespace ClusterPanel.Web.Api.Contracts;

/// <summary>A deployment.</summary>
/// <param name="Id">ID.</param>
/// <param name="ClusterId">ID of its cluster.</param>
/// <param name="Cluster">Its cluster's name.</param>
/// <param name="Kind">Kind of change.</param>
/// <param name="Status">Queued, Running, Succeeded, Failed, Canceled, Interrupted or Waiting.</param>
/// <param name="Finished">True if it has ended and does not continue automatically.</param>
/// <param name="Reason">Why it has this status, or null.</param>
/// <param name="CreatedBy">User who started it.</param>
/// <param name="CreatedAt">When it was created.</param>
/// <param name="StartedAt">When the first step started.</param>
/// <param name="EndedAt">When it ended.</param>
internal sealed record DeploymentAnswer(
    Guid Id,
    Guid ClusterId,
    string Cluster,
    Core.Engine.DeploymentKind Kind,
    DeploymentStatus Status,
    bool Finished,
    string? Reason,
    string CreatedBy,
    DateTimeOffset CreatedAt,
    DateTimeOffset? StartedAt,
    DateTimeOffset? EndedAt
);

/// <summary>A stage on a host.</summary>
/// <param name="Stage">Key of the stage.</param>
/// <param name="Host">The host.</param>
/// <param name="Status">Of the last attempt, or null before the first.</param>
/// <param name="Attempts">Number of attempts.</param>
/// <param name="Activity">What the stage does or waits for on this host.</param>
/// <param name="Error">Why the last attempt failed.</param>
/// <param name="Failure">The error with the command, its exit code and last lines, and evidence collected on the host.</param>
internal sealed record CellAnswer(
    string Stage,
    string Host,
    StepStatus? Status,
    int Attempts,
    string? Activity,
    string? Error,
    StepFailure? Failure
)
{
    /// <summary>Every stage on every host.</summary>
    public static IReadOnlyList<CellAnswer> Of(Core.Engine.Plan plan, IReadOnlyList<Core.Engine.Attempt> attempts)
    {
        var last = Core.Engine.Attempt.Last(attempts).ToDictionary(a => (a.Stage, a.HostId));
        return
        [
            .. plan.Stages.SelectMany(s =>
                s.Hosts.Select(h =>
                {
                    var attempt = last.GetValueOrDefault((s.Key, h.Member.HostId));
                    return new CellAnswer(
                        s.Key,
                        h.Member.HostName,
                        attempt?.Status.ToContract(),
                        attempt?.Number ?? 0,
                        attempt is { EndedAt: null } ? attempt.Activity?.English : null,
                        attempt?.Failure?.Message.English,
                        attempt?.Failure?.ToContract()
                    );
                })
            ),
        ];
    }
}

/// <summary>Why a step failed.</summary>
/// <param name="Kind">Kind of failure.</param>
/// <param name="Message">What failed and why, as a sentence.</param>
internal sealed record StepFailure(FailureKind Kind, string Message)
{
    /// <summary>Names the cause, and stays when the wording changes. Null if an earlier version stored the failure.</summary>
    public string? Code { get; init; }

    /// <summary>What the failed command does, or null if no command failed.</summary>
    public string? Command { get; init; }

    /// <summary>Exit code of the command, or null.</summary>
    public int? ExitCode { get; init; }

    /// <summary>Last lines of its output.</summary>
    public IReadOnlyList<string> LastLines { get; init; } = [];

    /// <summary>Evidence collected on the host after the failure.</summary>
    public IReadOnlyList<Evidence> Evidence { get; init; } = [];
}

/// <summary>Evidence of a failure, such as the journal of kubelet.</summary>
/// <param name="Title">What it is.</param>
/// <param name="Text">Its text, without secrets and with a limited length.</param>
internal sealed record Evidence(string Title, string Text);

/// <summary>Lines of a log.</summary>
/// <param name="Lines">Log lines in order.</param>
/// <param name="Next">Send it as "after" to get the following lines.</param>
/// <param name="Finished">True if the deployment has ended and no more lines follow.</param>
internal sealed record LogAnswer(IReadOnlyList<LogLine> Lines, long Next, bool Finished)
{
    public static LogAnswer Of(IReadOnlyList<Core.Engine.LogLine> lines, long after, bool finished) =>
        new([.. lines.Select(ContractMapping.ToContract)], lines.Count > 0 ? lines[^1].Sequence : after, finished);
}

/// <summary>A line of a deployment's log.</summary>
/// <param name="Sequence">Its number in the log, from 1 without gaps.</param>
/// <param name="Time">When the panel received it.</param>
/// <param name="Stage">Key of the stage; empty if the line is about the whole deployment.</param>
/// <param name="Host">Name of the host in the inventory, or empty.</param>
/// <param name="Stream">Panel, or the Output or Error stream of a command.</param>
/// <param name="Text">Its text, without secrets.</param>
internal sealed record LogLine(long Sequence, DateTimeOffset Time, string Stage, string Host, LineSource Stream, string Text);

/// <summary>Status of a deployment.</summary>
internal enum DeploymentStatus
{
    Queued,
    Running,
    Succeeded,
    Failed,
    Canceled,
    Interrupted,
    Waiting,
}

/// <summary>Status of a stage on a host.</summary>
internal enum StepStatus
{
    Pending,
    Running,
    Succeeded,
    Skipped,
    Failed,
    Canceled,
}

/// <summary>Kind of failure. The panel tries again after Network and Busy. Foreign: the host belongs to another panel or cluster.</summary>
internal enum FailureKind
{
    Permanent,
    Network,
    Authentication,
    Configuration,
    Busy,
    Foreign,
}

/// <summary>Where a log line comes from.</summary>
internal enum LineSource
{
    Panel,
    Output,
    Error,
}

/// <summary>One test on one node.</summary>
/// <param name="Node">Name of the node.</param>
/// <param name="Test">parts, pod, name, transfer, service or gateway. Later versions can add tests.</param>
/// <param name="Outcome">What the test has shown.</param>
/// <param name="Why">Why it has failed or was not tested, or null.</param>
internal sealed record TestAnswer(string Node, string Test, TestOutcome Outcome, string? Why);

/// <summary>What a test has shown on a node.</summary>
internal enum TestOutcome
{
    Pending,
    Passed,
    Failed,
    NotTested,
}

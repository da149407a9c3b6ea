namespace ClusterPanel.Core.Engine;

/// <summary>An attempt of a step on a host. Attempts stay stored.</summary>
public sealed class Attempt
{
    /// <summary>ID of the attempt.</summary>
    public Guid Id { get; init; } = Guid.NewGuid();

    /// <summary>ID of the deployment.</summary>
    public required Guid DeploymentId { get; init; }

    /// <summary>Key of the stage.</summary>
    public required string Stage { get; init; }

    /// <summary>ID of the host.</summary>
    public required Guid HostId { get; init; }

    /// <summary>Counts the attempts of this stage on this host, from 1.</summary>
    public required int Number { get; init; }

    /// <summary>Any status except Pending.</summary>
    public StepStatus Status { get; set; } = StepStatus.Running;

    /// <summary>When the attempt started.</summary>
    public DateTimeOffset StartedAt { get; init; }

    /// <summary>When the attempt ended, or null.</summary>
    public DateTimeOffset? EndedAt { get; set; }

    /// <summary>What the attempt currently does or waits for, as a sentence. After its end, a remark for the result, or null.</summary>
    public Message? Activity { get; set; }

    /// <summary>The last attempt of every stage on every host.</summary>
    public static IEnumerable<Attempt> Last(IEnumerable<Attempt> attempts) =>
        attempts.GroupBy(a => (a.Stage, a.HostId)).Select(g => g.MaxBy(a => a.Number)!);

    /// <summary>Why the attempt failed, or null.</summary>
    public StepFailure? Failure { get; set; }
}

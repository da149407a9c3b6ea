using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Engine;

/// <summary>The details of a failed step for users: what failed, where, why, and what to do next.</summary>
/// <param name="Kind">How the panel reacts to the failure.</param>
/// <param name="Message">The failure, as a sentence.</param>
public sealed record StepFailure(FailureKind Kind, Message Message)
{
    /// <summary>The <see cref="Message.Code"/> of the cause. Null if an earlier version stored the failure.</summary>
    public string? Code { get; init; }

    /// <summary>The purpose of the failed command. Null if no command failed.</summary>
    public Message? Command { get; init; }

    /// <summary>The command's exit code, or null.</summary>
    public int? ExitCode { get; init; }

    /// <summary>The last lines of its output, and the first errors before them.</summary>
    public IReadOnlyList<string> LastLines { get; init; } = [];

    /// <summary>Data that was collected on the host afterwards: its journals since the start of the attempt, containers and pods.</summary>
    public IReadOnlyList<Evidence> Evidence { get; init; } = [];

    /// <summary>The failure without secrets and endless lines. Only this version may be stored or shown.</summary>
    public StepFailure Clean(Redactor redactor) =>
        new(Kind, LogLimits.Shorten(redactor.Clean(Message), LogLimits.LongestLine))
        {
            Code = Code,
            Command = Command,
            ExitCode = ExitCode,
            LastLines = LastLines.Count == 0 ? [] : [.. redactor.Clean(string.Join('\n', LastLines)).Split('\n').Select(Shorten)],
            Evidence = [.. Evidence.Select(e => new Evidence(redactor.Clean(e.Title), redactor.Clean(e.Text)))],
        };

    private static string Shorten(string text) => LogLimits.Shorten(text, LogLimits.LongestLine);
}

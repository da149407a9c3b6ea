namespace ClusterPanel.Core.Hosts;

/// <summary>A command on a host failed with an exit code.</summary>
/// <param name="hostName">Name of the host in the inventory.</param>
/// <param name="summary">The purpose of the command.</param>
/// <param name="exitCode">Its exit code.</param>
/// <param name="lastLines">The last lines of its output, and the first errors before them.</param>
/// <param name="kind">How the panel reacts.</param>
/// <param name="cause">The panel's explanation, or null to take it from the output.</param>
public sealed class CommandFailedException(
    string hostName,
    Message summary,
    int exitCode,
    IReadOnlyList<string> lastLines,
    FailureKind kind = FailureKind.Permanent,
    Message? cause = null
) : HostException(hostName, HostsMessages.CommandFailed(summary, exitCode, hostName, cause ?? FailureReason.Of(lastLines)))
{
    /// <summary>Creates a failure that the panel explains, instead of the command's output.</summary>
    public CommandFailedException(string hostName, Message summary, int exitCode, Message cause, FailureKind kind = FailureKind.Permanent)
        : this(hostName, summary, exitCode, [cause.English], kind, cause) { }

    /// <summary>The panel's explanation, or null.</summary>
    public Message? Cause { get; } = cause;

    /// <summary>The purpose of the command.</summary>
    public Message Summary { get; } = summary;

    /// <summary>Key of the planned command that returned the exit code. Null for other failures, such as a timeout.</summary>
    public string? CommandKey { get; init; }

    /// <summary>The command's exit code.</summary>
    public int ExitCode { get; } = exitCode;

    /// <summary>The last lines of both streams, and the first errors before them.</summary>
    public IReadOnlyList<string> LastLines { get; } = lastLines;

    /// <inheritdoc/>
    public override FailureKind Kind { get; } = kind;
}

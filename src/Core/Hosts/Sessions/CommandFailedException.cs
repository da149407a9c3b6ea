namespace ClusterPanel.Core.Hosts;

/// <summary>A command on a host failed with an exit code.</summary>
/// <param name="hostName">Name of the host in the inventory.</param>
/// <param name="summary">The purpose of the command.</param>
/// <param name="exitCode">Its exit code.</param>
/// <param name="lastLines">The last lines of its output, and the first errors before them.</param>
/// <param name="kind">How the panel reacts.</param>
public sealed class CommandFailedException(
    string hostName,
    string summary,
    int exitCode,
    IReadOnlyList<string> lastLines,
    FailureKind kind = FailureKind.Permanent
) : HostException(hostName, HostsMessages.CommandFailed(summary, exitCode, hostName, FailureReason.Of(lastLines)))
{
    /// <summary>The purpose of the command.</summary>
    public string Summary { get; } = summary;

    /// <summary>Its exit code.</summary>
    public int ExitCode { get; } = exitCode;

    /// <summary>The last lines of both streams, and the first errors before them.</summary>
    public IReadOnlyList<string> LastLines { get; } = lastLines;

    /// <inheritdoc/>
    public override FailureKind Kind { get; } = kind;
}

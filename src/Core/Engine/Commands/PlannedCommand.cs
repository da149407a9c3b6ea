namespace ClusterPanel.Core.Engine;

/// <summary>A command of a plan.</summary>
/// <param name="Key">Name of the command, unique in its step.</param>
/// <param name="Kind">How the command affects the host.</param>
/// <param name="Sentence">What the command does, for users.</param>
/// <param name="Script">The exact POSIX shell script. It must not contain secrets.</param>
public sealed record PlannedCommand(string Key, CommandKind Kind, Message Sentence, string Script)
{
    /// <summary>
    /// Description of the data on standard input, for users: "the join configuration, with its token". Null if there is none.
    /// </summary>
    public Message? Input { get; init; }

    /// <summary>True if the command runs on a master and not on the stage's own host.</summary>
    public bool OnControlPlane { get; init; }

    /// <summary>The time limit.</summary>
    public TimeSpan Timeout { get; init; } = TimeSpan.FromMinutes(1);

    /// <summary>A copy of this command that a master runs on behalf of the stage's host.</summary>
    public PlannedCommand OnAnyMaster() => this with { OnControlPlane = true };
}

namespace ClusterPanel.Core.Engine;

/// <summary>
/// A command that a step declares once, puts into the plan, and runs through <see cref="StepContext"/>. Its type decides how it can run.
/// The command has no script, because the one in the stored plan runs.
/// </summary>
public abstract class StepCommand(string key, CommandKind kind)
{
    /// <summary>Name of the command in stored plans, unique in its step. It must never change after a release.</summary>
    public string Key => key;

    /// <summary>The command for one host of a plan.</summary>
    /// <param name="sentence">What it does, for users.</param>
    /// <param name="script">The exact script.</param>
    /// <param name="input">What it gets on standard input, for users.</param>
    public PlannedCommand Plan(Message sentence, string script, double minutes = 1, Message? input = null) =>
        new(key, kind, sentence, script) { Timeout = TimeSpan.FromMinutes(minutes), Input = input };

    internal CommandKind Kind => kind;
}

namespace ClusterPanel.Core.Hosts;

/// <summary>A command that makes a host pass a check.</summary>
/// <param name="Script">The command, as users see it before it runs. It is a POSIX shell script.</param>
/// <param name="Undo">The command that undoes it exactly. Empty if it deletes the remains of an earlier cluster for good.</param>
/// <param name="Title">What it does, if users can choose between several. Otherwise null.</param>
public sealed record HostFix(string Script, string Undo, Message? Title = null)
{
    /// <summary>What users must know before it runs, if the command does not make that obvious.</summary>
    public IReadOnlyList<Message> Effects { get; init; } = [];

    /// <summary>What users must enter.</summary>
    public FixInput Input { get; init; }

    /// <summary>A value for <see cref="Input"/> that the panel suggests, or null.</summary>
    public string? Suggestion { get; init; }
}

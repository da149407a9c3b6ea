using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Engine;

/// <summary>A line of a deployment's log.</summary>
/// <param name="Sequence">Number of the line: 1, 2, 3 and so on, without gaps.</param>
/// <param name="Time">When the panel received it.</param>
/// <param name="Stage">Key of the stage, or empty if the line is about the whole deployment.</param>
/// <param name="Host">Name of the host in the inventory, or empty.</param>
/// <param name="Stream">Source of the line.</param>
/// <param name="Text">The text without secrets.</param>
public sealed record LogLine(long Sequence, DateTimeOffset Time, string Stage, string Host, LineSource Stream, string Text)
{
    /// <summary>The text in every language, or null if there is only <see cref="Text"/>, as for a host's output.</summary>
    public Message? Message { get; init; }
}

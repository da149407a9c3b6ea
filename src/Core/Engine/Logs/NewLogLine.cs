using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Engine;

/// <summary>A new line for the log, which has no number yet.</summary>
/// <param name="Time">When the panel received it.</param>
/// <param name="Stage">Key of the stage, or empty.</param>
/// <param name="Host">Name of the host in the inventory, or empty.</param>
/// <param name="Stream">Source of the line.</param>
/// <param name="Text">The text without secrets.</param>
public sealed record NewLogLine(DateTimeOffset Time, string Stage, string Host, LineSource Stream, string Text)
{
    /// <summary>The text in every language, or null if there is only <see cref="Text"/>, as for a host's output.</summary>
    public Message? Message { get; init; }
}

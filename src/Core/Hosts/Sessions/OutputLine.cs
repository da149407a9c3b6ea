namespace ClusterPanel.Core.Hosts;

/// <summary>A line that a command on a host printed. It is plain text and must never be rendered as HTML.</summary>
/// <param name="Stream">Standard output or standard error.</param>
/// <param name="Text">The line without its line end.</param>
public readonly record struct OutputLine(LineSource Stream, string Text)
{
    /// <summary>The text in every language, or null if there is only <see cref="Text"/>, as for a host's output.</summary>
    public Message? Message { get; init; }
}

namespace ClusterPanel.Core.Engine;

/// <summary>How much output of commands the panel stores.</summary>
/// <param name="BytesPerCommand">
/// Number of bytes from the beginning of a background command's output that go to the log. Of the rest, only the end does.
/// </param>
public sealed record LogLimits(long BytesPerCommand)
{
    /// <summary>
    /// The maximum length of a line, in characters. <see cref="UnitFollower"/> splits longer lines, so that no text is lost.
    /// </summary>
    public const int LongestLine = 16 * 1024;

    /// <summary>
    /// Number of lines from the beginning of a command's output that go to the log. Even a short line is a row in the database.
    /// </summary>
    public int LinesPerCommand { get; init; } = 100_000;

    /// <summary>16 MiB, which is far more than kubeadm ever prints.</summary>
    public static LogLimits Default { get; } = new(16 * 1024 * 1024);

    /// <summary>Shortens text and adds the number of omitted characters.</summary>
    public static string Shorten(string text, int length) =>
        text.Length <= length ? text : EngineMessages.TextShortened(text, length).English;

    /// <summary>Shortens a message, which is then English.</summary>
    public static Message Shorten(Message message, int length) => message.WithText(Shorten(message.English, length));
}

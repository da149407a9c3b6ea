namespace ClusterPanel.Core.Hosts;

/// <summary>The result of a command on a host.</summary>
/// <param name="ExitCode">The script's exit code.</param>
/// <param name="Output">Standard output, decoded as UTF-8.</param>
/// <param name="Error">Standard error, decoded as UTF-8.</param>
public sealed record CommandResult(int ExitCode, string Output, string Error)
{
    /// <summary>
    /// Limits the output from which the panel quotes lines, in characters. A command can print millions of lines, or one of many megabytes.
    /// </summary>
    public const int MaxShown = 64 * 1024;

    private const int MaxLineLength = 2000;

    /// <summary>Standard output without decoding, for protocols that count bytes.</summary>
    public ReadOnlyMemory<byte> RawOutput { get; init; }

    /// <summary>When the panel saw that the script started: after the login and sudo. Null if this is unknown.</summary>
    public DateTimeOffset? StartedAt { get; init; }

    /// <summary>True if the command printed more than the panel keeps. The middle of the output is missing then.</summary>
    public bool IsCut { get; init; }

    /// <summary>
    /// Removes the session's secrets from quoted lines. <see cref="Output"/> itself still contains them, because it can be a file, and a
    /// password can be a word of its format. Clean what is parsed from it.
    /// </summary>
    public Redactor Redactor { get; init; } = Redactor.OfShapes;

    /// <summary>True when the exit code is 0.</summary>
    public bool Succeeded => ExitCode == 0;

    /// <summary>The last line of the output without secrets, for messages.</summary>
    public string LastLine => LastLines(1) is [var line] ? line : HostsMessages.NoOutput.English;

    /// <summary>The last lines of both streams without secrets, for messages.</summary>
    /// <param name="count">The maximum number of lines.</param>
    public IReadOnlyList<string> LastLines(int count) => [.. BothStreams().TakeLast(count)];

    /// <summary>The last lines of both streams without secrets, and the first errors before them, to explain a failure.</summary>
    public IReadOnlyList<string> FailureLines => FailureReason.Shorten([.. BothStreams()]);

    /// <summary>The first lines of standard output without secrets.</summary>
    /// <param name="count">The maximum number of lines.</param>
    public IReadOnlyList<string> FirstLines(int count) =>
        [.. Lines(Redactor.Clean(Output) is var clean && clean.Length > MaxShown ? clean[..MaxShown] : clean).Take(count)];

    private IEnumerable<string> BothStreams() => Lines(End(Redactor.Clean(Output)) + "\n" + End(Redactor.Clean(Error)));

    private static string End(string text) => text.Length <= MaxShown ? text : text[^MaxShown..];

    private static IEnumerable<string> Lines(string text) =>
        text.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
            .Select(l => l.Length <= MaxLineLength ? l : l[..MaxLineLength] + "…");
}

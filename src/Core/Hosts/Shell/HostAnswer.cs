using System.Globalization;

namespace ClusterPanel.Core.Hosts;

/// <summary>
/// Parses the output of hosts, of their programs and of the cluster's API. This output is untrusted, so every text goes through <see
/// cref="Read{T}(string, Message, string, Func{string, T})"/>, which returns values within limits or throws a <see
/// cref="HostAnswerException"/> that names the host. The other methods check single fields for the parsers, and name the field.
/// </summary>
public static class HostAnswer
{
    /// <summary>The maximum length of an output, in characters.</summary>
    public const int Longest = 1024 * 1024;

    // On a node that balances Services with IPVS, each Service adds an address and therefore a line.
    private const int MaxLines = 20_000;
    private const int MaxLineLength = 4096;

    /// <summary>Parses an output.</summary>
    /// <param name="hostName">Name of the host in the inventory.</param>
    /// <param name="what">The content, as the beginning of a sentence: "The facts".</param>
    /// <param name="parse">Parses the output and uses no other input. May throw any exception.</param>
    /// <exception cref="HostAnswerException">The output is too long, or <paramref name="parse"/> failed.</exception>
    public static T Read<T>(string hostName, Message what, string answer, Func<string, T> parse) =>
        answer.Length <= Longest
            ? Read(hostName, what, () => parse(answer))
            : throw new HostAnswerException(hostName, what, HostsMessages.AnswerTooLong(Longest));

    /// <summary>Parses input that is not text and already has a limited size.</summary>
    /// <param name="hostName">Name of the host in the inventory.</param>
    /// <param name="what">The content, as the beginning of a sentence: "The certificate".</param>
    /// <param name="parse">Parses the input and uses no other. May throw any exception.</param>
    /// <exception cref="HostAnswerException"><paramref name="parse"/> failed.</exception>
    public static T Read<T>(string hostName, Message what, Func<T> parse)
    {
        try
        {
            return parse();
        }
        catch (Exception e) when (e is not (HostException or OperationCanceledException))
        {
            // Libraries report invalid input with many types of exceptions. The parser has no other input, so the host's output caused
            // them.
            throw new HostAnswerException(hostName, what, e is FormatException ? e.Reason : HostsMessages.AnswerMalformed, e);
        }
    }

    /// <summary>Parses lines <c>KEY VALUE</c>. Ignores lines without a value.</summary>
    /// <exception cref="FormatException">There are too many lines, or one is too long.</exception>
    public static ILookup<string, string> Lines(string answer)
    {
        if (answer.AsSpan().Count('\n') > MaxLines)
        {
            throw new MalformedException(HostsMessages.AnswerHasTooManyLines(MaxLines));
        }

        return answer
            .Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
            .Select(l =>
                l.Length <= MaxLineLength ? l.Split(' ', 2) : throw new MalformedException(HostsMessages.AnswerLineTooLong(MaxLineLength))
            )
            .Where(p => p.Length == 2)
            .ToLookup(p => p[0], p => p[1].Trim());
    }

    /// <summary>The member of an enum whose name in lowercase is this word. Any other text gives the first member.</summary>
    public static T Word<T>(string word)
        where T : struct, Enum => Enum.GetValues<T>().ToDictionary(m => m.ToString().ToLowerInvariant()).GetValueOrDefault(word);

    /// <summary>Checks a text that the panel shows to users.</summary>
    /// <param name="field">Name of the field, for the message.</param>
    /// <param name="max">The maximum length.</param>
    /// <exception cref="FormatException">The text is too long or has hidden characters.</exception>
    public static string Text(Message field, string value, int max) =>
        value.Length > max ? throw new MalformedException(HostsMessages.FieldTooLong(field, max))
        : !InputText.IsPlain(value) ? throw new MalformedException(HostsMessages.FieldNotPlain(field))
        : value;

    /// <summary>Parses an integer.</summary>
    /// <param name="field">Name of the field, for the message.</param>
    /// <exception cref="FormatException">The text is not an integer in this range.</exception>
    public static long Number(Message field, string value, long min, long max) =>
        long.TryParse(value, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number) && number >= min && number <= max
            ? number
            : throw new MalformedException(HostsMessages.FieldOutOfRange(field, min, max));

    /// <summary>Parses an integer. Other text gives 0, because a missing program prints nothing or leaves the shell's error.</summary>
    /// <param name="field">Name of the field, for the message.</param>
    /// <exception cref="FormatException">The number is too large.</exception>
    public static long NumberOrZero(Message field, string value, long max) =>
        value.Length == 0 || value.AsSpan().ContainsAnyExceptInRange('0', '9') ? 0 : Number(field, value, 0, max);

    /// <summary>Reads a list of limited length.</summary>
    /// <param name="field">Name of the field, for the message.</param>
    /// <param name="items">The items. At most one more than <paramref name="max"/> is enumerated.</param>
    /// <param name="max">The maximum number of items.</param>
    /// <exception cref="FormatException">There are more items.</exception>
    public static IReadOnlyList<T> List<T>(Message field, IEnumerable<T> items, int max)
    {
        var list = items.Take(max + 1).ToList();
        return list.Count <= max ? list : throw new MalformedException(HostsMessages.FieldHasTooManyItems(field, max));
    }
}

using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using System.Text.Json.Serialization;

namespace ClusterPanel.Core;

/// <summary>
/// A text for people, whose language is chosen where it is shown. The <c>*Messages</c> classes create them. A string converts to a message
/// that is the same in every language, such as a name or a host's output.
/// </summary>
[JsonConverter(typeof(MessageJson))]
public sealed record Message : IFormattable
{
    internal Message(string? key, IReadOnlyList<Message> arguments, string english) =>
        (Key, Arguments, English) = (key, arguments, english);

    /// <summary>Name of the template, such as <c>Hosts.ChoiceEmpty</c>. Null for a plain text, and for joined messages.</summary>
    public string? Key { get; }

    /// <summary>The values of the template's placeholders, or the messages that were joined.</summary>
    public IReadOnlyList<Message> Arguments { get; }

    /// <summary>The text for the API, logs and hosts.</summary>
    public string English { get; }

    /// <summary>What clients recognize the message by: its key, or the first one among joined messages.</summary>
    public string? Code => Key ?? Arguments.Select(a => a.Code).FirstOrDefault(c => c is not null);

    /// <summary>A text that is not translated.</summary>
    [return: NotNullIfNotNull(nameof(text))]
    public static implicit operator Message?(string? text) => text is null ? null : new(null, [], text);

    /// <summary>Joins two messages without a separator.</summary>
    public static Message operator +(Message? first, Message? second) => Join("", first ?? "", second ?? "");

    /// <summary>The messages in a row, with a separator between them.</summary>
    public static Message Join(Message separator, params IEnumerable<Message> messages)
    {
        var parts = messages
            .SelectMany(m => new[] { separator, m })
            .Skip(1)
            .SelectMany(m => m is { Key: null, Arguments: [_, ..] } ? m.Arguments : [m])
            .Where(m => m.English != "")
            .ToList();
        return new(null, parts.Any(p => p.Code is not null) ? parts : [], string.Concat(parts.Select(p => p.English)));
    }

    /// <summary>The messages that were joined with a line feed, or else only this one.</summary>
    public IReadOnlyList<Message> Lines()
    {
        List<Message> lines = [""];
        foreach (var part in Key is null ? Arguments : [])
        {
            if (part.English == "\n")
            {
                lines.Add("");
            }
            else
            {
                lines[^1] += part;
            }
        }

        return lines.Count > 1 ? lines : [this];
    }

    /// <summary>
    /// This message after its text was redacted or shortened. If that changed it, the arguments go, because they contain what was removed.
    /// </summary>
    public Message WithText(string english) => english == English ? this : new(Key, [], english);

    /// <summary>True for the same text, because earlier versions of the panel stored nothing else.</summary>
    public bool Equals(Message? other) => English == other?.English;

    /// <inheritdoc/>
    public override int GetHashCode() => English.GetHashCode(StringComparison.Ordinal);

    /// <summary>The text in the reader's language and time zone, with the names that people call hosts by.</summary>
    public override string ToString() => ReaderZone.Apply(this, ShownNames.Current.In(this).In(CultureInfo.CurrentUICulture));

    /// <summary>The text in a language, or in English if it has no translation.</summary>
    public string In(CultureInfo language) =>
        Key is not null ? MessageCatalog.Translate(Key, Arguments, language) ?? English
        : Arguments.Count > 0 ? Concat([.. Arguments.Select(a => a.In(language))])
        : English;

    private string Concat(string[] parts) => string.Concat(parts) == English ? English : MessageSpacing.Concat(parts);

    // With {0:upper} or {0:lower}, a template changes the first letter of a message that it includes. {0:is|are} is the word for a count.
    string IFormattable.ToString(string? format, IFormatProvider? formatProvider) =>
        (format, formatProvider is CultureInfo language ? In(language) : ToString()) switch
        {
            ("upper", [var first, .. var rest]) => char.ToUpperInvariant(first) + rest,
            ("lower", [var first, .. var rest]) => char.ToLowerInvariant(first) + rest,
            (_, var text) when format?.Split('|') is [var one, var several] => text == "1" ? one : several,
            (_, var text) => text,
        };
}

using System.Collections;
using System.Collections.Concurrent;
using System.Globalization;
using System.Resources;
using System.Runtime.CompilerServices;
using System.Text;
using System.Text.RegularExpressions;

namespace ClusterPanel.Core;

/// <summary>The templates in the <c>.resx</c> file beside a <c>*Messages</c> class.</summary>
/// <param name="className">Name of that class. Without its ending, it begins the keys.</param>
public sealed partial class MessageCatalog(string className)
{
    private const string Ending = "Messages";

    private static readonly ConcurrentDictionary<string, ResourceManager?> Resources = new();

    // Parsers name a field for every word that they read.
    private readonly ConcurrentDictionary<string, Message> _constants = new();

    /// <summary>The message whose template has the name of the calling member.</summary>
    /// <param name="arguments">Texts, messages, numbers, times, or lists of them.</param>
    /// <param name="name">Set by the compiler.</param>
    public Message Get(object?[]? arguments = null, [CallerMemberName] string name = "") =>
        arguments is null ? _constants.GetOrAdd(name, static (n, catalog) => catalog.Create(n, []), this) : Create(name, arguments);

    /// <summary>Another wording or a part of the calling member's message. Its template is named <c>MEMBER.VARIANT</c>.</summary>
    public Message Variant(string variant, object?[]? arguments = null, [CallerMemberName] string name = "") =>
        Get(arguments, $"{name}.{variant}");

    // A stored message can be older than its template, which may be gone or have other placeholders.
    internal static string? Translate(string key, IReadOnlyList<Message> arguments, CultureInfo language) =>
        key.Split('.', 2) is [var catalog, var name]
        && language.Name == Translations.Chinese.Name
        && Template($"{catalog}{Ending}.{Translations.ChineseTag}", name) is { } template
        && CompositeFormat.Parse(template).MinimumArgumentCount == arguments.Count
            ? MessageSpacing.Concat(Placeholder().Split(template).Select(part => string.Format(language, part, [.. arguments])))
            : null;

    internal static string? InEnglish(string key, IReadOnlyList<Message> arguments) =>
        key.Split('.', 2) is [var catalog, var name]
        && Template(catalog + Ending, name) is { } template
        && CompositeFormat.Parse(template).MinimumArgumentCount <= arguments.Count
            ? string.Format(CultureInfo.InvariantCulture, template, [.. arguments])
            : null;

    private Message Create(string name, object?[] arguments)
    {
        var key = $"{className[..^Ending.Length]}.{name}";
        var template = Template(className, name) ?? throw new MissingManifestResourceException(key);
        // Numbers and times get their format now, so that a stored message needs no types.
        var formats = Format().Matches(template).ToLookup(m => int.Parse(m.Groups[1].Value, null), m => m.Groups[2].Value);
        Message[] values = [.. arguments.Select((value, index) => ToMessage(value, formats[index].FirstOrDefault()))];
        return new(key, values, string.Format(CultureInfo.InvariantCulture, template, [.. values]));
    }

    private static string? Template(string file, string name) =>
        Resources.GetOrAdd(file, Find)?.GetString(name, CultureInfo.InvariantCulture);

    // A stored key does not name its project.
    private static ResourceManager? Find(string name) =>
        AppDomain
            .CurrentDomain.GetAssemblies()
            .Where(a => !a.IsDynamic && a.GetManifestResourceInfo($"{name}.resources") is not null)
            .Select(a => new ResourceManager(name, a))
            .FirstOrDefault();

    private static Message ToMessage(object? value, string? format) =>
        value switch
        {
            Message message => message,
            string text => text,
            IEnumerable items => Message.Join(", ", items.Cast<object>().Select(i => ToMessage(i, format))),
            // Templates say "UTC".
            DateTimeOffset time => time.ToUniversalTime().ToString(format, CultureInfo.InvariantCulture),
            DateTime { Kind: DateTimeKind.Local } time => time.ToUniversalTime().ToString(format, CultureInfo.InvariantCulture),
            IFormattable number => number.ToString(format, CultureInfo.InvariantCulture),
            _ => value?.ToString() ?? "",
        };

    [GeneratedRegex(@"\{([0-9]+):([^}|]+)\}", RegexOptions.CultureInvariant)]
    private static partial Regex Format();

    [GeneratedRegex(@"(\{[0-9]+(?::[^}]+)?\})", RegexOptions.CultureInvariant)]
    private static partial Regex Placeholder();
}

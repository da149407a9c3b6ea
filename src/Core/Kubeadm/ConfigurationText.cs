using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using ClusterPanel.Core.Hosts;
using YamlDotNet.Core.Events;

namespace ClusterPanel.Core.Kubeadm;

/// <summary>Reads and writes the YAML documents of a kubeadm configuration.</summary>
internal static partial class ConfigurationText
{
    private const string Separator = "---\n";

    /// <summary>The documents of a text, without empty ones.</summary>
    /// <exception cref="FormatException">
    /// The text has a wrong alias or a key twice. If it is not YAML, YamlDotNet throws exceptions of several types.
    /// </exception>
    public static List<ConfigurationNode> Read(string text)
    {
        var documents = new List<ConfigurationNode>();
        using var events = HostYaml.Parts(text.TrimStart('\uFEFF')).GetEnumerator();
        var reader = new ConfigurationReader(events);
        while (events.MoveNext())
        {
            if (events.Current is DocumentStart && events.MoveNext() && reader.Read() is { IsNull: false } document)
            {
                documents.Add(document);
            }
        }

        return documents;
    }

    /// <summary>
    /// The text of documents, in the form of <see cref="InitConfiguration"/>. It can be in a here-document, also where a shell replaces
    /// variables.
    /// </summary>
    public static string Write(IEnumerable<ConfigurationNode> documents) =>
        string.Join(
            Separator,
            documents.Select(d =>
            {
                var text = new StringBuilder();
                WriteMap(text, d, 0);
                return text.ToString();
            })
        );

    /// <summary>A text in quotation marks. Shells find nothing in it that they would replace.</summary>
    public static string Quote(string value)
    {
        var quoted = new StringBuilder("\"");
        foreach (var rune in value.EnumerateRunes())
        {
            quoted.Append(
                rune.Value switch
                {
                    >= ' ' and <= '~' and not ('"' or '\\' or '$' or '`') => rune.ToString(),
                    <= 0xff => string.Create(CultureInfo.InvariantCulture, $"\\x{rune.Value:X2}"),
                    <= 0xffff => string.Create(CultureInfo.InvariantCulture, $"\\u{rune.Value:X4}"),
                    _ => string.Create(CultureInfo.InvariantCulture, $"\\U{rune.Value:X8}"),
                }
            );
        }

        return quoted.Append('"').ToString();
    }

    /// <summary>The node with all its texts in quotation marks. Null, numbers, <c>true</c> and <c>false</c> stay as they are.</summary>
    public static ConfigurationNode Quoted(ConfigurationNode node) =>
        node.Fields is { } fields ? ConfigurationNode.Map(fields.Select(f => (f.Key, Quoted(f.Value))))
        : node.Items is { } items ? ConfigurationNode.List(items.Select(Quoted))
        : node.IsNull ? ConfigurationNode.Literal("null")
        : ConfigurationScalar.IsLiteral(node.Yaml) ? ConfigurationNode.Literal(node.Yaml)
        : ConfigurationNode.Text(node.Value!);

    private static void WriteMap(StringBuilder text, ConfigurationNode map, int indent)
    {
        foreach (var (key, node) in map.Fields!)
        {
            text.Append(' ', indent).Append(Key(key)).Append(':');
            if (node.Fields?.Count > 0)
            {
                WriteMap(text.Append('\n'), node, indent + 2);
            }
            else if (node.Items?.Count > 0)
            {
                WriteList(text.Append('\n'), node.Items, indent + 2);
            }
            else
            {
                text.Append(' ').Append(OnOneLine(node)).Append('\n');
            }
        }
    }

    private static void WriteList(StringBuilder text, List<ConfigurationNode> items, int indent)
    {
        foreach (var item in items)
        {
            text.Append(' ', indent).Append("- ");
            if (item.Fields?.Count > 0)
            {
                // The first field is on the line of the hyphen.
                var map = new StringBuilder();
                WriteMap(map, item, indent + 2);
                text.Append(map, indent + 2, map.Length - indent - 2);
            }
            else
            {
                text.Append(OnOneLine(item)).Append('\n');
            }
        }
    }

    private static string OnOneLine(ConfigurationNode node) =>
        node.Fields is { } fields ? $"{{{string.Join(", ", fields.Select(f => $"{Key(f.Key)}: {OnOneLine(f.Value)}"))}}}"
        : node.Items is { } items ? $"[{string.Join(", ", items.Select(OnOneLine))}]"
        : node.Yaml;

    private static string Key(string key) => KeyPattern().IsMatch(key) ? key : Quote(key);

    // YAML 1.1 reads some short words as true or false.
    [GeneratedRegex(
        @"^(?!(?:y|n|yes|no|on|off|true|false|null)\z)[A-Za-z][A-Za-z0-9_./-]*\z",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex KeyPattern();
}

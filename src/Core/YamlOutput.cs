using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using YamlDotNet.Core;
using YamlDotNet.Core.Events;

namespace ClusterPanel.Core;

/// <summary>Writes JSON as YAML, in the style in which people write it.</summary>
public static partial class YamlOutput
{
    /// <summary>Writes a single YAML document.</summary>
    public static string Write(JsonNode? root)
    {
        using var text = new StringWriter();
        var emitter = new Emitter(text, EmitterSettings.Default.WithIndentedSequences());
        ParsingEvent[] events = [new StreamStart(), new DocumentStart(), .. Events(root), new DocumentEnd(true), new StreamEnd()];
        Array.ForEach(events, emitter.Emit);
        return text.ToString();
    }

    private static IEnumerable<ParsingEvent> Events(JsonNode? node) =>
        node switch
        {
            JsonObject map => [new MappingStart(), .. map.SelectMany(f => Events(f.Value).Prepend(Text(f.Key))), new MappingEnd()],
            JsonArray list =>
            [
                new SequenceStart(default, default, true, SequenceStyle.Block),
                .. list.SelectMany(Events),
                new SequenceEnd(),
            ],
            _ when node?.GetValueKind() == JsonValueKind.String => [Text(node.ToString())],
            _ => [new Scalar(node?.ToJsonString() ?? "null")],
        };

    private static Scalar Text(string text)
    {
        var style =
            NeedsQuotes().IsMatch(text) ? ScalarStyle.DoubleQuoted
            : text.Contains('\n') ? ScalarStyle.Literal
            : ScalarStyle.Any;
        return new(default, default, text, style, true, true);
    }

    // What some reader takes for another type, characters that a literal block would not keep, and those that PastedYaml
    // would replace.
    [GeneratedRegex(
        @"\A(|~|null|true|false|y|n|yes|no|on|off|[-+]?[0-9_:]*\.?[0-9]*(e[-+]?[0-9]+)?|0[xo]\w+)\z|\A\s|[\p{C}\p{Z}-[\n ]]"
            + @"|\A(?!.*\n).*[“”„«‘’‚：]",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex NeedsQuotes();
}

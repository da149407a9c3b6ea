using YamlDotNet.Core;
using YamlDotNet.RepresentationModel;

namespace ClusterPanel.Core;

/// <summary>Reads YAML that people have written into nodes that know their line. Values stay text: <c>1.30</c> keeps its zero.</summary>
public static class YamlInput
{
    /// <summary>The maximum number of characters in a text. Its aliases may stand for as many again.</summary>
    public const int MaxLength = 1_000_000;

    /// <summary>The maximum number of lists and maps inside each other.</summary>
    public const int MaxDepth = 32;

    private static readonly YamlScalarNode MergeKey = new("<<");

    /// <summary>The root of each document that is not empty. Keys are scalars, and an alias is the same object as its anchor.</summary>
    /// <exception cref="YamlInputException">The text is invalid or exceeds a limit.</exception>
    public static IReadOnlyList<YamlNode> Read(string text)
    {
        if (text.Length > MaxLength)
        {
            throw new YamlInputException(1, YamlMessages.TooLong(MaxLength));
        }

        text = PastedYaml.Clean(text);
        YamlRules.Check(text);
        var stream = new YamlStream();
        stream.Load(new StringReader(text));
        var roots = stream.Documents.Select(d => d.RootNode).Where(r => r is not YamlScalarNode { Value: null or "" }).ToList();
        roots.ForEach(Merge);
        return roots;
    }

    private static void Merge(YamlNode node)
    {
        foreach (var child in (node as YamlMappingNode)?.Children.Values ?? (node as YamlSequenceNode)?.Children ?? [])
        {
            Merge(child);
        }

        if (node is not YamlMappingNode map || !map.Children.TryGetValue(MergeKey, out var merged))
        {
            return;
        }

        var key = (YamlScalarNode)map.Children.Keys.First(MergeKey.Equals);
        if (key.Style != ScalarStyle.Plain)
        {
            return;
        }

        map.Children.Remove(key);
        foreach (var source in (merged as YamlSequenceNode)?.Children ?? [merged])
        {
            var fields = source as YamlMappingNode ?? throw new YamlInputException((int)key.Start.Line, YamlMessages.MergeNotMap);
            foreach (var (name, value) in fields)
            {
                map.Children.TryAdd(name, value);
            }
        }
    }
}

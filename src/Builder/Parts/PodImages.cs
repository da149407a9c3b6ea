using ClusterPanel.Core;
using YamlDotNet.Core;
using YamlDotNet.Core.Events;

namespace ClusterPanel.Builder.Parts;

/// <summary>The images of the containers in a Kubernetes manifest.</summary>
internal static class PodImages
{
    // The parser's time grows with the square of the depth.
    private const int Deepest = 200;

    /// <exception cref="FormatException">The text is no manifest. The message completes a sentence about the file.</exception>
    public static IReadOnlyList<string> Read(string manifest)
    {
        var (images, anchors, path) = (new List<string>(), new Dictionary<AnchorName, string>(), new List<Level>());
        var hasKind = false;
        var parser = new Parser(new StringReader(manifest));
        while (Next(parser) is { } next)
        {
            switch (next)
            {
                case MappingStart or SequenceStart when path.Count == Deepest:
                    throw new MalformedException(BuilderMessages.ManifestTooDeep(Deepest, next.Start.Line));
                case MappingStart or SequenceStart:
                    path.Add(new(next is MappingStart, null));
                    break;
                case MappingEnd or SequenceEnd:
                    path.RemoveAt(path.Count - 1);
                    See("");
                    break;
                case Scalar scalar:
                    See(anchors[scalar.Anchor] = scalar.Value);
                    break;
                case AnchorAlias alias:
                    See(anchors.GetValueOrDefault(alias.Value, ""));
                    break;
            }
        }

        return hasKind ? [.. images.Distinct()] : throw new MalformedException(BuilderMessages.ManifestEmpty);

        void See(string text)
        {
            hasKind |= path is [{ Key: "kind" }];
            if (path is [.., { Key: "containers" or "initContainers" }, { IsMapping: false }, { Key: "image" }])
            {
                images.Add(text);
            }

            if (path is [.., { IsMapping: true } last])
            {
                path[^1] = last with { Key = last.Key is null ? text : null };
            }
        }
    }

    private static ParsingEvent? Next(Parser parser)
    {
        try
        {
            return parser.MoveNext() ? parser.Current : null;
        }
        catch (Exception e) when (e is YamlException or InvalidOperationException or ArgumentException)
        {
            throw new MalformedException(BuilderMessages.ManifestNotYaml((e as YamlException)?.Start.Line ?? parser.Current?.End.Line), e);
        }
    }

    // In a mapping, the key is null until it was read.
    private sealed record Level(bool IsMapping, string? Key);
}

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
    public static IReadOnlyList<string> Read(string manifest) =>
        [.. Uses(manifest).Where(u => u.IsContainer).Select(u => u.Image).Distinct()];

    /// <summary>Every field that can name an image, also in custom resources.</summary>
    /// <exception cref="FormatException">The text is no manifest. The message completes a sentence about the file.</exception>
    public static IReadOnlyList<Use> Uses(string manifest)
    {
        List<Use> uses = [];
        Dictionary<AnchorName, string> anchors = [];
        List<Level> path = [];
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
                    if (path[^1] is { Image: { } image } ended)
                    {
                        var isContainer = path is [.., { Key: "containers" or "initContainers" }, { IsMapping: false }, _];
                        uses.Add(new(image, ended.PullPolicy, isContainer));
                    }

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

        return hasKind ? uses : throw new MalformedException(BuilderMessages.ManifestEmpty);

        void See(string text)
        {
            hasKind |= path is [{ Key: "kind" }];
            if (path is [.., { IsMapping: true } last])
            {
                path[^1] = last.Key switch
                {
                    null => last with { Key = text },
                    "image" or "imageName" => last with { Key = null, Image = text },
                    "imagePullPolicy" => last with { Key = null, PullPolicy = text },
                    _ => last with { Key = null },
                };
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

    internal sealed record Use(string Image, string? PullPolicy, bool IsContainer);

    // In a mapping, the key is null until it was read.
    private sealed record Level(bool IsMapping, string? Key, string? Image = null, string? PullPolicy = null);
}

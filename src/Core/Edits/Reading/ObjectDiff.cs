using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubeadm;

namespace ClusterPanel.Core.Edits;

/// <summary>Finds the smallest parts in which two objects differ.</summary>
internal static class ObjectDiff
{
    // The lists whose items a strategic merge patch identifies. Not ports: CoreDNS has two with one number.
    private static readonly Dictionary<string, string> ItemKeys = new(StringComparer.Ordinal)
    {
        ["containers"] = "name",
        ["initContainers"] = "name",
        ["env"] = "name",
        ["volumes"] = "name",
        ["volumeMounts"] = "mountPath",
        [ObjectShape.Volumes] = "name",
    };

    public static IEnumerable<Difference> Of(string target, ConfigurationNode expected, ConfigurationNode actual, ClusterMember? node) =>
        Within(new(target, [], ObjectShape.Of(target, expected), ObjectShape.Of(target, actual), node));

    /// <summary>The key and value of a path's part such as <c>[name=coredns]</c>. Null for other parts.</summary>
    public static (string Key, string Value)? Item(string part) =>
        part is ['[', .. var inner, ']'] && inner.Split('=', 2) is [var key, var value] ? (key, value) : null;

    private static IEnumerable<Difference> Within(Difference whole)
    {
        var (_, path, expected, actual, _) = whole;
        // A patch changes a flag by repeating it.
        if (
            whole.ExpectedMeaning == whole.ActualMeaning
            || (whole.IsFlag && actual is not null && Values(expected).TakeLast(actual.Items!.Count).SequenceEqual(Values(actual)))
        )
        {
            return [];
        }

        var (before, after) = (Parts(whole.Key, expected), Parts(whole.Key, actual));
        var isItem = Item(whole.Key) is not null;
        // A probe or a volume without its fields would be invalid, so it leaves as a whole.
        var leaves = after?.Count == 0 && expected?.Fields is not null && path is ["spec", ..] && whole.Key != "annotations";
        return
            before is null
            || after is null
            || leaves
            || before.Count + after.Count == 0
            || (isItem && (expected is null || actual is null || path is not [.., "containers", _]))
            ? [whole]
            : before
                .Keys.Union(after.Keys)
                .SelectMany(key =>
                    Within(
                        whole with
                        {
                            Path = [.. path, key],
                            Expected = before.GetValueOrDefault(key),
                            Actual = after.GetValueOrDefault(key),
                        }
                    )
                );
    }

    private static IEnumerable<string?> Values(ConfigurationNode? flag) => flag?.Items?.Select(i => i.Value) ?? [];

    // Null for what has no named parts.
    private static OrderedDictionary<string, ConfigurationNode>? Parts(string key, ConfigurationNode? node) =>
        node is null or { IsNull: true } ? []
        : node.Items is { } items && ItemKeys.TryGetValue(key, out var name)
            ? ConfigurationNode.Map(items.Select(i => ($"[{name}={i.Find(name)?.Value}]", i))).Fields
        : node.Fields;
}

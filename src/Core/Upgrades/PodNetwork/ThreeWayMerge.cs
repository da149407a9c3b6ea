using ClusterPanel.Core.Edits;
using ClusterPanel.Core.Kubeadm;
using static ClusterPanel.Core.Kubeadm.ConfigurationNode;

namespace ClusterPanel.Core.Upgrades;

/// <summary>
/// Brings the changes between two versions of a manifest into a live object. All else stays, whichever command the owner has set it with.
/// kubectl could not promise that: it takes the owner's own <c>kubectl apply</c> for that of the panel.
/// </summary>
internal sealed class ThreeWayMerge
{
    /// <summary>The paths of the fields that both the owner and the new manifest have changed. They get the manifest's values.</summary>
    public List<string> Conflicts { get; } = [];

    public ConfigurationNode? Merge(string[] path, ConfigurationNode? old, ConfigurationNode? live, ConfigurationNode? wanted)
    {
        if (ConfigurationMerge.Canonical(old) == ConfigurationMerge.Canonical(wanted) || AreSame(path, live, wanted))
        {
            return live;
        }

        // A map that the new manifest lacks can still have the owner's entries.
        if (live?.Fields is { } fields && (wanted?.Fields is not null || path is [.., "labels" or "annotations" or "nodeSelector"]))
        {
            return Map(Each(path, fields.Keys.Union(wanted?.Fields?.Keys.AsEnumerable() ?? []), old?.Fields, fields, wanted?.Fields));
        }

        // In the manifest's order, which matters for init containers and variables.
        if (ByName(live) is { } items && ByName(wanted) is { } wantedItems)
        {
            return List(Each(path, wantedItems.Keys.Union(items.Keys), ByName(old), items, wantedItems).Select(item => item.Node));
        }

        if (!AreSame(path, old, live))
        {
            Conflicts.Add(string.Join('.', path));
        }

        return wanted;
    }

    /// <summary>The merge patch (RFC 7386) that makes one map of the other.</summary>
    public static ConfigurationNode Patch(ConfigurationNode before, ConfigurationNode after) =>
        Map(
            from key in before.Fields!.Keys.Union(after.Fields!.Keys)
            let old = before.Fields.GetValueOrDefault(key)
            let wanted = after.Fields.GetValueOrDefault(key)
            where
                old is null || wanted is null || ConfigurationText.Write([Map((key, old))]) != ConfigurationText.Write([Map((key, wanted))])
            select (key, old?.Fields is not null && wanted?.Fields is not null ? Patch(old, wanted) : wanted ?? Literal("null"))
        );

    private List<(string Key, ConfigurationNode Node)> Each(
        string[] path,
        IEnumerable<string> keys,
        IReadOnlyDictionary<string, ConfigurationNode>? old,
        IReadOnlyDictionary<string, ConfigurationNode> live,
        IReadOnlyDictionary<string, ConfigurationNode>? wanted
    ) =>
        [
            .. from key in keys
            let merged = Merge([.. path, key], old?.GetValueOrDefault(key), live.GetValueOrDefault(key), wanted?.GetValueOrDefault(key))
            where merged is not null
            select (key, merged),
        ];

    private static bool AreSame(string[] path, ConfigurationNode? one, ConfigurationNode? other) =>
        NormalizedValue.Of(path, one) == NormalizedValue.Of(path, other);

    // Null unless it is a list whose items have different names. A volume can be mounted twice.
    private static OrderedDictionary<string, ConfigurationNode>? ByName(ConfigurationNode? list)
    {
        var named = new OrderedDictionary<string, ConfigurationNode>(StringComparer.Ordinal);
        return list?.Items?.TrueForAll(i => (i.Find("mountPath") ?? i.Find("name"))?.Value is { } name && named.TryAdd(name, i)) == true
            ? named
            : null;
    }
}

namespace ClusterPanel.Core.Kubeadm;

/// <summary>Brings a change of settings into a document that has more than those, such as kubeadm's defaults.</summary>
internal static class ConfigurationMerge
{
    /// <summary>Removes from the live map what only <paramref name="before"/> has, and sets all of <paramref name="after"/>.</summary>
    public static void Apply(ConfigurationNode live, ConfigurationNode? before, ConfigurationNode? after)
    {
        foreach (var key in Keys(before).Union(Keys(after)))
        {
            var (present, old, wanted) = (Field(live, key), Field(before, key), Field(after, key));
            var merged = wanted;
            if ((wanted ?? old)!.Fields is not null)
            {
                merged = present?.Fields is null ? ConfigurationNode.Map() : present;
                Apply(merged, old, wanted);
            }
            else if ((wanted ?? old)!.Items is not null)
            {
                var own = (old?.Items ?? []).Concat(wanted?.Items ?? []).Select(Identity).ToHashSet();
                merged = ConfigurationNode.List([.. (present?.Items ?? []).Where(i => !own.Contains(Identity(i))), .. wanted?.Items ?? []]);
            }

            if (merged is null || (wanted is null && (merged.Fields?.Count ?? merged.Items?.Count) == 0))
            {
                live.Fields!.Remove(key);
            }
            else
            {
                live.Fields![key] = merged;
            }
        }
    }

    /// <summary>A text that is equal for nodes with equal values, whatever their quotation marks and the order of names.</summary>
    public static string Canonical(ConfigurationNode? node) =>
        node?.Fields is { } fields
            ? $"{{{string.Join(',', fields.Select(f => $"{f.Key}:{Canonical(f.Value)}").Order(StringComparer.Ordinal))}}}"
        : node?.Items is { } items ? $"[{string.Join(',', items.OrderBy(Name, StringComparer.Ordinal).Select(Canonical))}]"
        : ConfigurationText.Quote(node?.Value ?? "");

    private static IEnumerable<string> Keys(ConfigurationNode? map) => map?.Fields?.Select(f => f.Key) ?? [];

    // Not Find, because a key such as memory.available is no path.
    private static ConfigurationNode? Field(ConfigurationNode? map, string key) => map?.Fields?.GetValueOrDefault(key);

    private static string? Name(ConfigurationNode item) => item.Find("name")?.Value;

    private static string Identity(ConfigurationNode item) => Name(item) ?? Canonical(item);
}

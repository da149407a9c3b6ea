using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubeadm;
using static ClusterPanel.Core.Kubeadm.ConfigurationNode;

namespace ClusterPanel.Core.Edits;

/// <summary>The patch that makes an edit. It adds to lists where it can, so that a later kubeadm still adds its own items.</summary>
internal static class EditPatch
{
    public static KubeadmPatch Of(Difference edit)
    {
        var actual = edit.Actual is null or { IsNull: true } ? null : Written(edit.Actual);
        if (edit.IsFlag)
        {
            return Append(edit, ["spec", "containers", "0", "command"], (actual?.Items ?? []).Select(v => Text($"{edit.Key}={v.Value}")));
        }

        // A strategic patch would put it first, where other patches expect the component's own container.
        if (edit is { Path: [.., "containers", _], Expected: null } && actual is not null)
        {
            return Append(edit, edit.Path.SkipLast(1), [actual]);
        }

        var positions = edit.Path.Select(p => p == edit.OwnContainer ? "0" : p).ToList();
        if (edit.Target != KubeadmPatches.Kubelet && positions.TrueForAll(p => ObjectDiff.Item(p) is null) && Added(edit) is { } added)
        {
            return Append(edit, positions, added.Select(Written));
        }

        var patch = edit.Path is [ObjectShape.Volumes, _] ? Volume(edit) : Nest(edit.Path, Replacement(edit, actual));
        return new(edit.Target, ConfigurationText.Write([patch]));
    }

    /// <summary>True for a patch that gives a static pod this flag, and does nothing else.</summary>
    public static bool OnlyAdds(KubeadmPatch patch, string flag) =>
        ConfigurationText.Read(patch.Text) is [{ Items: [var operation] }] && operation.Find("value")?.Value?.Split('=')[0] == flag;

    /// <summary>True if one of the cluster's patches names the edited field.</summary>
    public static bool MaySet(ClusterSpec spec, Difference edit) =>
        spec.Patches?.Any(p => p.Target == edit.Target && p.Text.Contains(edit.Key, StringComparison.Ordinal)) == true;

    /// <summary>A value from a host, in a form that <see cref="ConfigurationText.Write"/> can write.</summary>
    public static ConfigurationNode Written(ConfigurationNode node) =>
        node.Fields is { } fields ? Map(fields.Where(f => !f.Value.IsNull).Select(f => (f.Key, Written(f.Value))))
        : node.Items is { } items ? List(items.Select(Written))
        : ConfigurationText.Quoted(node);

    // Null if the list has changed in another way.
    private static List<ConfigurationNode>? Added(Difference edit)
    {
        if (edit is not { Expected.Items: [_, ..] before, Actual.Items: { } after })
        {
            return null;
        }

        var added = after.ExceptBy(before.Select(i => NormalizedValue.Of(edit.Path, i)), i => NormalizedValue.Of(edit.Path, i)).ToList();
        return NormalizedValue.Of(edit.Path, List([.. before, .. added])) == edit.ActualMeaning ? added : null;
    }

    private static KubeadmPatch Append(Difference edit, IEnumerable<string> list, IEnumerable<ConfigurationNode> items)
    {
        var operations = items.Select(i => Map(("op", Text("add")), ("path", Text($"/{string.Join('/', list)}/-")), ("value", i)));
        var lines = operations.Select(o => "- " + ConfigurationText.Write([o]).TrimEnd().Replace("\n", "\n  ") + "\n");
        return new(edit.Target, string.Concat(lines)) { Type = PatchType.Json };
    }

    private static ConfigurationNode Replacement(Difference edit, ConfigurationNode? actual) =>
        ObjectDiff.Item(edit.Key) is not null ? Changed(edit.Expected, actual)
        : edit is { Key: "ports", Expected: not null } && actual?.Items is { } ports ? List([.. ports, Map(("$patch", Text("replace")))])
        : actual is null || (actual.Fields?.Count == 0 && edit.Expected is not null) ? Literal("null")
        : actual;

    // A patch merges an item, so it must name the fields that go.
    private static ConfigurationNode Changed(ConfigurationNode? before, ConfigurationNode? after) =>
        after is null ? Map(("$patch", Text("delete")))
        : before?.Fields is { } old && after.Fields is { } wanted
            ? Map([
                .. old.Keys.Select(k => (k, Literal("null"))),
                .. wanted.Select(f => (f.Key, Changed(old.GetValueOrDefault(f.Key), f.Value))),
            ])
        : after;

    private static ConfigurationNode Nest(IEnumerable<string> path, ConfigurationNode value) =>
        path.Reverse()
            .Aggregate(value, (inner, part) =>
                ObjectDiff.Item(part) is var (key, name)
                    ? List(Map([(key, Text(name)), .. inner.Fields?.Select(f => (f.Key, f.Value)) ?? []]))
                    : Map((part, inner))
            );

    private static ConfigurationNode Volume(Difference edit)
    {
        var both = new[] { edit.Expected, edit.Actual };
        var mounts = both.Select(Inside)
            .OfType<string>()
            .Distinct()
            .Select(path => Nest([$"[mountPath={path}]"], Changed(Mount(edit.Expected, path), Mount(edit.Actual, path))).Items![0]);
        var patch = Nest(["spec", "containers", edit.OwnContainer, "volumeMounts"], List(mounts));
        patch.Add(Nest(["spec", "volumes", edit.Key], Changed(Source(edit.Expected), Source(edit.Actual))));
        return patch;

        static string? Inside(ConfigurationNode? volume) => volume?.Find("mountPath")?.Value;

        static ConfigurationNode? Mount(ConfigurationNode? volume, string path) =>
            Inside(volume) == path ? Pick(volume!, ("name", "name"), ("readOnly", "readOnly")) : null;

        static ConfigurationNode? Source(ConfigurationNode? volume) =>
            volume is null ? null : Map(("hostPath", Pick(volume, ("path", "hostPath"), ("type", "pathType"))));

        static ConfigurationNode Pick(ConfigurationNode volume, params (string To, string From)[] fields) =>
            Written(Map(fields.Select(f => (f.To, volume.Find(f.From) ?? Literal("null")))));
    }
}

using ClusterPanel.Core.Kubeadm;
using static ClusterPanel.Core.Kubeadm.ConfigurationNode;

namespace ClusterPanel.Core.Edits;

/// <summary>A value of a document of kubeadm's configuration.</summary>
/// <param name="Kind">The kind of the document.</param>
/// <param name="Path">The way to the value, as in a <see cref="Difference"/>.</param>
/// <param name="Yaml">A map with the value in its field <c>value</c>. Null removes it.</param>
internal sealed record MapValue(string Kind, IReadOnlyList<string> Path, string? Yaml)
{
    public static MapValue Of(Difference ofMap, ConfigurationNode? value) =>
        new(
            Difference.Maps[ofMap.Target].Kind,
            ofMap.Path,
            value is null or { IsNull: true } ? null : ConfigurationText.Write([Map(("value", EditPatch.Written(value)))])
        );

    /// <summary>Changes a document of any version, and nothing else in it.</summary>
    public void SetIn(ConfigurationNode document)
    {
        var value = Yaml is null ? null : ConfigurationText.Quoted(ConfigurationText.Read(Yaml)[0]).Find("value");
        var listsFlags = document.Find("apiVersion")?.Value is not [.., '1' or '2' or '3'];
        Set(document, 0);

        void Set(ConfigurationNode parent, int depth)
        {
            var key = Path[depth];
            if (depth == Path.Count - 1)
            {
                SetLast(parent, key, value);
                return;
            }

            var isList = key == ObjectShape.Volumes || (key == ObjectShape.Flags && listsFlags);
            var child =
                parent.Fields!.GetValueOrDefault(key) is { Value: null } present ? present
                : isList ? List()
                : Map();
            Set(child, depth + 1);
            // An outer map such as "etcd:" stays even if it is empty, because scripts such as that for etcd's quota look for its line.
            var isEmpty = (child.Fields?.Count ?? child.Items!.Count) == 0;
            SetLast(parent, key, isEmpty && (depth == Path.Count - 2 || !parent.Fields!.ContainsKey(key)) ? null : child);
        }
    }

    private static void SetLast(ConfigurationNode parent, string key, ConfigurationNode? value)
    {
        var isFlag = key.StartsWith("--", StringComparison.Ordinal);
        var name = isFlag ? key[2..] : ObjectDiff.Item(key)?.Value ?? key;
        if (parent.Items is { } items)
        {
            items.RemoveAll(i => i.Find("name")?.Value == name);
            items.AddRange(value is null ? [] : value.Items?.Select(v => Map(("name", Text(name)), ("value", v))) ?? [value]);
        }
        else if (value is null)
        {
            parent.Fields!.Remove(name);
        }
        else
        {
            parent.Fields![name] = isFlag && value.Items is [.., var last] ? last : value;
        }
    }
}

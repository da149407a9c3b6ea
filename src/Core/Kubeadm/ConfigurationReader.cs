using YamlDotNet.Core;
using YamlDotNet.Core.Events;

namespace ClusterPanel.Core.Kubeadm;

/// <summary>Makes nodes of YAML's events. An alias becomes a copy, because nodes can change.</summary>
internal sealed class ConfigurationReader(IEnumerator<ParsingEvent> events)
{
    // A few aliases of aliases can stand for gigabytes.
    private const int MaxCopied = 128 * 1024;
    private const int DeepestCopy = 16;

    private readonly Dictionary<AnchorName, ConfigurationNode> _anchors = [];
    private int _copied;

    /// <summary>Reads the node that begins at the current event, and stops at its last one.</summary>
    public ConfigurationNode Read(int depth = 0)
    {
        var first = events.Current;
        var node = first switch
        {
            Scalar scalar => ConfigurationScalar.Read(scalar),
            SequenceStart => ReadList(depth + 1),
            MappingStart => ReadMap(depth + 1),
            AnchorAlias alias when _anchors.TryGetValue(alias.Value, out var anchored) => Copy(anchored, depth),
            _ => throw new MalformedException(KubeadmMessages.AnchorMissing(first.Start.Line)),
        };
        if (first is NodeEvent { Anchor.IsEmpty: false } named)
        {
            _anchors[named.Anchor] = node;
        }

        return node;
    }

    private ConfigurationNode ReadList(int depth)
    {
        var list = ConfigurationNode.List();
        while (events.MoveNext() && events.Current is not SequenceEnd)
        {
            list.Items!.Add(Read(depth));
        }

        return list;
    }

    private ConfigurationNode ReadMap(int depth)
    {
        var map = ConfigurationNode.Map();
        List<ConfigurationNode> merged = [];
        while (events.MoveNext() && events.Current is not MappingEnd)
        {
            var key = Read(depth);
            var name = key.Written ?? throw new MalformedException(KubeadmMessages.KeyNotText);
            events.MoveNext();
            var value = Read(depth);
            if (key.Yaml == "<<")
            {
                merged.AddRange(value.Items ?? [value]);
            }
            else if (!map.Fields!.TryAdd(name, value))
            {
                throw new MalformedException(KubeadmMessages.FieldTwice(name));
            }
        }

        foreach (var (name, value) in merged.SelectMany(m => m.Fields ?? throw new MalformedException(KubeadmMessages.FieldNotMap("<<"))))
        {
            map.Fields!.TryAdd(name, value);
        }

        return map;
    }

    private ConfigurationNode Copy(ConfigurationNode node, int depth)
    {
        _copied += 1 + (node.Written?.Length ?? node.Fields?.Keys.Sum(k => k.Length) ?? 0);
        return _copied > MaxCopied || depth > DeepestCopy ? throw new MalformedException(KubeadmMessages.AliasesTooLarge)
            : node.Fields is { } fields ? ConfigurationNode.Map(fields.Select(f => (f.Key, Copy(f.Value, depth + 1))))
            : node.Items is { } items ? ConfigurationNode.List(items.Select(i => Copy(i, depth + 1)))
            : node;
    }
}

using ClusterPanel.Core.Kubeadm;
using static ClusterPanel.Core.Kubeadm.ConfigurationNode;

namespace ClusterPanel.Core.Edits;

/// <summary>Gives a static pod's flags and volumes the same form in its manifest and in every version of kubeadm's configuration.</summary>
internal static class ObjectShape
{
    public const string Flags = "extraArgs",
        Volumes = "extraVolumes";

    /// <summary>A copy in which <see cref="Flags"/> is a map from <c>--name</c> to a list of values.</summary>
    public static ConfigurationNode Of(string target, ConfigurationNode document)
    {
        var copy = Copy(document);
        var containers = KubeadmPatches.StaticPods.Contains(target) ? copy.Find("spec.containers")?.Items : null;
        if (containers?.Find(c => Name(c) == target) is { } container)
        {
            copy.Fields![Flags] = FlagMap(TakeFlags(container));
            copy.Fields[Volumes] = List(TakeVolumes(container.Find("volumeMounts")?.Items ?? [], copy.Find("spec.volumes")?.Items ?? []));
        }

        if (target == KubeadmAddOn.CoreDns.Targets.First())
        {
            DnsFailoverFields.RemoveFrom(copy);
        }

        return copy;
    }

    private static ConfigurationNode Copy(ConfigurationNode node) =>
        node.Fields is { } fields ? Map(fields.Select(f => (f.Key, f.Key == Flags ? FlagMap(f.Value.Pairs) : Copy(f.Value))))
        : node.Items is { } items ? List(items.Select(Copy))
        : node;

    // The configuration gets the new name of the signing duration before the manifests do. Of repeated values, the last one counts.
    private static ConfigurationNode FlagMap(IEnumerable<(string Name, string Value)> flags) =>
        Map(
            flags
                .GroupBy(f => f.Name.Replace('_', '-').Replace("experimental-cluster-signing", "cluster-signing"), f => f.Value)
                .Select(g => ("--" + g.Key, List(g.Reverse().Distinct().Reverse().Select(Text))))
        );

    private static List<(string Name, string Value)> TakeFlags(ConfigurationNode container)
    {
        var words = (container.Find("command")?.Items ?? []).Concat(container.Find("args")?.Items ?? []).Select(w => w.Value ?? "");
        List<(string Name, string? Value)> flags = [];
        var others = List();
        foreach (var word in words)
        {
            if (word.StartsWith('-'))
            {
                var parts = word.TrimStart('-').Split('=', 2);
                flags.Add((parts[0], parts.ElementAtOrDefault(1)));
            }
            else if (flags is [.., (var name, null)])
            {
                flags[^1] = (name, word);
            }
            else
            {
                others.Items!.Add(Text(word));
            }
        }

        container.Fields!["command"] = others;
        container.Fields.Remove("args");
        return flags.ConvertAll(f => (f.Name, f.Value ?? "true"));
    }

    private static IEnumerable<ConfigurationNode> TakeVolumes(List<ConfigurationNode> mounts, List<ConfigurationNode> volumes)
    {
        foreach (var mount in mounts.GroupBy(Name).Where(g => g.Key is not null && g.Count() == 1).Select(g => g.Single()).ToList())
        {
            var volume = volumes.Find(v => Name(v) == Name(mount));
            if (volume?.Find("hostPath.path") is { } path && mount.Fields!.Keys.All(k => k is "name" or "mountPath" or "readOnly"))
            {
                mounts.Remove(mount);
                volumes.Remove(volume);
                mount.Fields["hostPath"] = path;
                mount.Add(volume.Find("hostPath.type") is { } type ? Map(("pathType", type)) : Map());
                yield return mount;
            }
        }
    }

    private static string? Name(ConfigurationNode item) => item.Find("name")?.Value;
}

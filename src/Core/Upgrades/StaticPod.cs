using ClusterPanel.Core.Kubeadm;

namespace ClusterPanel.Core.Upgrades;

/// <summary>What the manifest of a static pod gives to its program.</summary>
/// <param name="Flags">The flags, without the hyphens before them.</param>
/// <param name="Volumes">The paths in the container, each with the host's path, or with the volume's name if it has none.</param>
internal sealed record StaticPod(IReadOnlyList<(string Name, string Value)> Flags, IReadOnlyList<(string Path, string Source)> Volumes)
{
    /// <summary>Parses a manifest. If it is no YAML, exceptions have several types.</summary>
    public static StaticPod Parse(string component, string manifest)
    {
        var pod = ConfigurationText.Read(manifest).FirstOrDefault();
        var container = Named(pod?.Find("spec.containers"), component) ?? pod?.Find("spec.containers")?.Items?.FirstOrDefault();
        List<(string Name, string Value)> flags = [];
        foreach (var word in Items("command").Concat(Items("args")).Select(w => w.Value ?? ""))
        {
            if (word.StartsWith('-'))
            {
                var parts = word.TrimStart('-').Split('=', 2);
                // The programs take an underscore for a hyphen.
                flags.Add((parts[0].Replace('_', '-'), parts.ElementAtOrDefault(1) ?? "true"));
            }
            else if (flags.Count > 0)
            {
                flags[^1] = (flags[^1].Name, word);
            }
        }

        return new(flags, [.. Items("volumeMounts").Select(m => (PathOf(m, "mountPath") ?? "", Source(m.Find("name")?.Value ?? "")))]);

        List<ConfigurationNode> Items(string field) => container?.Find(field)?.Items ?? [];

        string Source(string name) => PathOf(Named(pod?.Find("spec.volumes"), name), "hostPath.path") ?? name;
    }

    private static string? PathOf(ConfigurationNode? node, string field) => node?.Find(field)?.Value?.TrimEnd('/');

    private static ConfigurationNode? Named(ConfigurationNode? list, string name) => list?.Items?.Find(i => i.Find("name")?.Value == name);
}

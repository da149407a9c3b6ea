namespace ClusterPanel.Core.Kubeadm;

/// <summary>The flags and mounts of a static pod, which say what files of its master it reads.</summary>
internal sealed record PodPaths(IReadOnlyList<(string Name, string Value)> Flags, IReadOnlyList<(string Host, string Inside)> Mounts)
{
    public static PodPaths None { get; } = new([], []);

    public static bool IsIn(string path, string folder) => (path + "/").StartsWith(folder.TrimEnd('/') + "/", StringComparison.Ordinal);

    /// <summary>A copy with the flags and mounts that a manifest, or a patch of any type, adds.</summary>
    public PodPaths With(ConfigurationNode? document)
    {
        var nodes = Descendants(document).ToList();
        var words = nodes.Select(n => n.Value).OfType<string>().ToList();
        var flags =
            from word in words.Index()
            where word.Item.StartsWith("--", StringComparison.Ordinal)
            let parts = word.Item[2..].Split('=', 2)
            select (parts[0], parts.ElementAtOrDefault(1) ?? words.ElementAtOrDefault(word.Index + 1) ?? "");
        var volumes = nodes.ToLookup(n => n.Find("name")?.Value, n => n.Find("hostPath.path")?.Value);
        var mounts =
            from mount in nodes
            let inside = mount.Find("mountPath")?.Value
            where inside is not null
            let host = volumes[mount.Find("name")?.Value].FirstOrDefault(p => p is not null) ?? inside
            select (Path.Join(host, mount.Find("subPath")?.Value), inside);
        // No type of patch merges a command. A sidecar has its own.
        var replaces = nodes.Exists(n =>
            n.Find("path")?.Value == "/spec/containers/0/command"
            || (n.Find("command") is not null && ChangedComponents.All.Any(c => c.Name == n.Find("name")?.Value))
        );
        return new([.. replaces ? [] : Flags, .. flags], [.. Mounts, .. mounts]);
    }

    /// <summary>The value that counts, or null.</summary>
    public string? Flag(string name) => Flags.LastOrDefault(f => f.Name == name).Value;

    /// <summary>The master's path for one in the container. Null if no mount has it.</summary>
    public string? OnHost(string path) =>
        Mounts
            .Where(m => IsIn(path, m.Inside))
            .OrderBy(m => m.Inside.Length)
            .Select(m => m.Host.TrimEnd('/') + path[m.Inside.TrimEnd('/').Length..])
            .LastOrDefault();

    public bool Sees(string hostPath) => Mounts.Any(m => IsIn(hostPath, m.Host));

    public static IEnumerable<ConfigurationNode> Descendants(ConfigurationNode? node) =>
        node is null ? [] : (node.Fields?.Values.ToList() ?? node.Items ?? []).SelectMany(Descendants).Prepend(node);
}

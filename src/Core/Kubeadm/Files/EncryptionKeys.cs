namespace ClusterPanel.Core.Kubeadm;

/// <summary>The keys of an API server. For each resource, it reads with all of them, and writes with the first.</summary>
internal sealed class EncryptionKeys
{
    // No encryption counts as a key, because a server without this provider cannot read plain data.
    private static readonly (string Name, string? Secret) Identity = ("identity", null);

    private readonly ILookup<string, (string Name, string? Secret)> _keys;

    private EncryptionKeys(IEnumerable<ConfigurationNode> entries) =>
        _keys = (
            from entry in entries
            from resource in entry.Find("resources")?.Items ?? []
            from provider in entry.Find("providers")?.Items ?? []
            from type in provider.Fields ?? []
            where !type.Value.IsNull
            from key in KeysOf(type.Key, type.Value)
            select (Resource: (resource.Value ?? "").TrimEnd('.'), Key: key)
        ).ToLookup(k => k.Resource, k => k.Key);

    /// <summary>The keys of an API server that has no encryption configuration.</summary>
    public static EncryptionKeys None { get; } = new([]);

    /// <summary>Reads an <c>EncryptionConfiguration</c>. Null if the text is none.</summary>
    public static EncryptionKeys? Read(string text) =>
        new EncryptionKeys(FileDocument.Read(text)?.Find("resources")?.Items ?? []) is { _keys.Count: > 0 } keys ? keys : null;

    /// <summary>Why a server must not get these keys, or null. It restarts while the others run, and can go back afterwards.</summary>
    /// <param name="master">Name of its host.</param>
    /// <param name="running">The present keys of all masters.</param>
    public Message? WhyNotAfter(string master, IReadOnlyList<EncryptionKeys> running)
    {
        foreach (var resource in running.Append(this).SelectMany(r => r._keys).Select(k => k.Key).Distinct())
        {
            var (own, others) = (For(resource), running.Select(r => r.For(resource)).ToList());
            if (others.SelectMany(o => o).Except(own).Select(k => k.Name).FirstOrDefault() is { } lost)
            {
                return FileMessages.KeyWouldBeLost(master, InputText.Shown(lost), InputText.Shown(resource));
            }

            // If one already writes with it, the others need it as soon as possible.
            if (!others.TrueForAll(o => o.Contains(own[0])) && !others.Exists(o => o[0] == own[0]))
            {
                return FileMessages.KeyUsedTooEarly(master, InputText.Shown(own[0].Name), InputText.Shown(resource));
            }
        }

        return null;
    }

    /// <summary>The name of a key of another server that this one cannot read with. Null if there is none.</summary>
    /// <param name="writer">The other server.</param>
    /// <param name="withOlder">True to include the keys that it only read with. Some of its data can still have them.</param>
    public string? FirstMissing(EncryptionKeys writer, bool withOlder = false) =>
        writer
            ._keys.Concat(_keys)
            .Select(k => k.Key)
            .SelectMany(r => writer.For(r).Take(withOlder ? int.MaxValue : 1).Except(For(r)))
            .Select(k => k.Name)
            .FirstOrDefault();

    private List<(string Name, string? Secret)> For(string resource)
    {
        string[] names = [resource, string.Join('.', resource.Split('.').Skip(1).Prepend("*")), "*.*"];
        return names.FirstOrDefault(_keys.Contains) is { } name ? [.. _keys[name]] : [Identity];
    }

    // Stored data names the type and the key, or the plugin and the version of its API.
    private static IEnumerable<(string Name, string? Secret)> KeysOf(string type, ConfigurationNode provider) =>
        type switch
        {
            "identity" => [Identity],
            "kms" => [($"kms:{provider.Find("apiVersion")?.Value ?? "v1"}:{provider.Find("name")?.Value}", null)],
            _ => (provider.Find("keys")?.Items ?? []).Select(k => ($"{type}:{k.Find("name")?.Value}", k.Find("secret")?.Value?.Trim())),
        };
}

namespace ClusterPanel.Core.Kubeadm;

/// <summary>A node of a YAML document: a value, a map or a list.</summary>
internal sealed class ConfigurationNode
{
    private ConfigurationNode() { }

    /// <summary>The value. Null for a map and for a list.</summary>
    public string? Value { get; private init; }

    /// <summary>The value for a field that takes a text: <c>no</c> and <c>010</c> as they were written, and null as nothing.</summary>
    public string? Written
    {
        get => IsNull ? "" : field ?? Value;
        private init;
    }

    /// <summary>The value as YAML, with its quotation marks.</summary>
    public string Yaml { get; private init; } = "";

    /// <summary>The fields of a map in their order. Null for others.</summary>
    public OrderedDictionary<string, ConfigurationNode>? Fields { get; private init; }

    /// <summary>The items of a list. Null for others.</summary>
    public List<ConfigurationNode>? Items { get; private init; }

    /// <summary>True if YAML reads it as null: <c>key:</c> without a value.</summary>
    public bool IsNull => Value == Yaml && Value is "" or "~" or "null" or "Null" or "NULL";

    /// <summary>The entries of a map, or of a list with names and values, which arguments are from v1beta4 on.</summary>
    public IEnumerable<(string Name, string Value)> Pairs =>
        Fields?.Select(f => (f.Key, f.Value.Value ?? ""))
        ?? Items?.Select(i => (i.Find("name")?.Value ?? "", i.Find("value")?.Value ?? ""))
        ?? [];

    /// <summary>A value that was written like this.</summary>
    public static ConfigurationNode Of(string value, string yaml) => new() { Value = value, Yaml = yaml };

    /// <summary>A text, in quotation marks.</summary>
    public static ConfigurationNode Text(string value) => Of(value, ConfigurationText.Quote(value));

    /// <summary>A number, or <c>true</c> or <c>false</c>.</summary>
    public static ConfigurationNode Literal(string value) => Of(value, value);

    /// <summary>A number or boolean that was spelled in another way.</summary>
    public static ConfigurationNode Literal(string value, string written) =>
        new()
        {
            Value = value,
            Yaml = value,
            Written = written,
        };

    /// <summary>A map.</summary>
    public static ConfigurationNode Map(params IEnumerable<(string Key, ConfigurationNode Node)> fields)
    {
        var map = new OrderedDictionary<string, ConfigurationNode>(StringComparer.Ordinal);
        foreach (var (key, node) in fields)
        {
            map[key] = node;
        }

        return new() { Fields = map };
    }

    /// <summary>A list.</summary>
    public static ConfigurationNode List(params IEnumerable<ConfigurationNode> items) => new() { Items = [.. items] };

    /// <summary>The node at a path such as <c>apiServer.extraArgs</c>, or null.</summary>
    public ConfigurationNode? Find(string path)
    {
        var node = this;
        foreach (var key in path.Split('.'))
        {
            node = node?.Fields?.GetValueOrDefault(key);
        }

        return node;
    }

    /// <summary>Adds the fields of another map to this one. Its values replace others, and its lists extend others.</summary>
    public void Add(ConfigurationNode map)
    {
        foreach (var (key, node) in map.Fields!)
        {
            var present = Fields!.GetValueOrDefault(key);
            if (present?.Fields is not null && node.Fields is not null)
            {
                present.Add(node);
            }
            else if (present?.Items is { } items && node.Items is not null)
            {
                items.AddRange(node.Items.Where(i => i.Value is null || items.All(p => p.Value != i.Value)).ToList());
            }
            else
            {
                Fields![key] = node;
            }
        }
    }
}

using YamlDotNet.RepresentationModel;

namespace ClusterPanel.Core.Hosts;

/// <summary>Reads the fields of other installers' files, where any of them may be missing.</summary>
internal static class YamlFields
{
    /// <summary>The node at a path such as <c>spec.hosts</c>. Ignores case: <c>sealos gen</c> writes kubeadm's keys in capitals.</summary>
    public static YamlNode? At(this YamlNode? node, string path) =>
        path.Split('.')
            .Aggregate(node, (n, key) =>
                n.Fields().FirstOrDefault(f => key.Equals(f.Key.Text(), StringComparison.OrdinalIgnoreCase)).Value
            );

    public static string? Text(this YamlNode? node) =>
        node is YamlScalarNode { Value: not ("" or "~" or "null") } scalar ? scalar.Value : null;

    public static string? Text(this YamlNode? node, string path) => node.At(path).Text();

    public static IEnumerable<KeyValuePair<YamlNode, YamlNode>> Fields(this YamlNode? node) => node as YamlMappingNode ?? [];

    /// <summary>The items of a list. Anything else counts as one item, so that a missing dash loses no host.</summary>
    public static IEnumerable<YamlNode> Items(this YamlNode? node) =>
        node switch
        {
            YamlSequenceNode list => list.Children,
            YamlMappingNode => [node],
            _ => node.Text() is null ? [] : [node!],
        };

    public static int Line(this YamlNode? node) => (int)(node?.Start.Line ?? 1);

    public static void AddNetworks(this HostListTable table, YamlNode? node, string pods, string services)
    {
        table.AddNetworks(node.At(pods).Line(), node.Text(pods), null);
        table.AddNetworks(node.At(services).Line(), null, node.Text(services));
    }
}

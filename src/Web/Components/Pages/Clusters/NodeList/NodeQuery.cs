using System.Text.RegularExpressions;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Web.Components.Pages.Clusters;

/// <summary>The filter and order of a list of nodes, as its URL has them. Unknown values change nothing.</summary>
/// <param name="Text">Words that a node must all have.</param>
/// <param name="Role">A role, or null.</param>
/// <param name="State">A state, or null.</param>
/// <param name="Sort">A column, after a minus for the descending order.</param>
public sealed partial record NodeQuery(string? Text, string? Role, string? State, string? Sort)
{
    public string Column => Sort?.TrimStart('-') ?? "role";

    public bool IsDescending => Sort?.StartsWith('-') == true;

    public IReadOnlyList<ListedNode> Apply(IEnumerable<ListedNode> nodes)
    {
        var sorted = nodes.Where(n => HasText(n) && HasRole(n) && HasState(n)).OrderBy(Key, StringComparer.Ordinal);
        return [.. IsDescending ? sorted.Reverse() : sorted];
    }

    private bool HasText(ListedNode node)
    {
        var all = string.Join(' ', node.OwnRoles.Concat([node.Name, node.Member?.HostName, node.Address, node.Node?.Version]));
        return (Text ?? "").Split(' ').All(word => all.Contains(word, StringComparison.OrdinalIgnoreCase));
    }

    private bool HasRole(ListedNode node) =>
        Role switch
        {
            "master" => node.Role == NodeRole.ControlPlane,
            "worker" => node.Role == NodeRole.Worker,
            _ => true,
        };

    private bool HasState(ListedNode node) =>
        State switch
        {
            "ready" => node.IsReady,
            "not-ready" => !node.IsReady,
            "cordoned" => node.IsCordoned,
            "drift" => node.Drift is not null,
            _ => true,
        };

    // With numbers of one length, worker9 comes before worker10. Addresses and versions need the same.
    private string Key(ListedNode node)
    {
        var first = Column switch
        {
            "name" => "",
            "state" => $"{node.Rank}",
            "address" => node.Address,
            "version" => node.Node?.Version,
            _ => $"{node.Role}",
        };
        return Numbers().Replace($"{first} {node.Name}", number => number.Value.PadLeft(10, '0'));
    }

    [GeneratedRegex("[0-9]+")]
    private static partial Regex Numbers();
}

using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Web.Components.Pages.Clusters;

/// <summary>Selected nodes in a URL. With whole IDs, 200 nodes would exceed the 8 KiB that servers accept.</summary>
internal static class NodeSelection
{
    public static string Write(IEnumerable<Guid> hosts) => string.Join('.', hosts.Select(Short));

    public static HashSet<Guid> Read(string? text, Cluster cluster) =>
        [.. cluster.Spec.Members.Select(m => m.HostId).IntersectBy((text ?? "").Split('.'), Short)];

    private static string Short(Guid host) => host.ToString("N")[^10..];
}

using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Changes;

/// <summary>
/// Finds the nodes whose registries and proxy are intact, and the same as on the masters. Such a node has missed no change, because none
/// succeeds without the masters. A repair leaves it alone, because the record can be older, and its passwords too.
/// </summary>
internal static class SharedRegistries
{
    public static string Script(ClusterMember node) => ShellScript.Text("registries-as-left", ("ADDRESS", node.Address));

    public static async Task<IReadOnlyList<ClusterMember>> FindNodesAsync(
        PlannerServices services,
        ClusterSpec spec,
        IEnumerable<InstalledOnNode> responding,
        IReadOnlyList<ClusterMember> repaired,
        CancellationToken cancellationToken
    )
    {
        if (!ConfigureRegistries.IsNeeded(spec) && spec.ImageProxy is null)
        {
            return [];
        }

        var asked = responding.Select(n => n.Node).Where(n => n.Role == NodeRole.ControlPlane || repaired.Contains(n));
        var read = await services.Members.RunAsync(asked, InstalledMessages.Read, Script, Parse, cancellationToken);
        var intact = read.Where(r => r.Answer is { Length: > 0 }).ToList();
        var ofMasters = intact.Where(r => r.Member.Role == NodeRole.ControlPlane).Select(r => r.Answer).Distinct().ToList();
        return ofMasters is [var shared] ? [.. intact.Where(r => r.Answer == shared).Select(r => r.Member)] : [];
    }

    private static string Parse(ClusterMember node, CommandResult result) =>
        HostAnswer.Read(node.HostName, InstalledMessages.Read, result.Output, text =>
            HostAnswer.Lines(text)["registries"].FirstOrDefault("")
        );
}

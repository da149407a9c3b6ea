using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Web.Components.Controls;
using MudBlazor;

namespace ClusterPanel.Web.Components.Pages.Clusters;

/// <summary>The members of a cluster, together with what was last seen of their Nodes.</summary>
public sealed class ClusterNodes(Cluster cluster, ClusterView view, bool busy)
{
    public Cluster Cluster => cluster;

    public ClusterView View => view;

    public bool CanChange => !busy && cluster is { Status: ClusterStatus.Ready, Spec.Adopted: null };

    // A cluster that is down may still list its nodes, but they cannot report to it.
    public bool IsOld => view.Error is not null || view.IsUnseen || view.Report.Level == HealthLevel.Down;

    public IReadOnlyList<ListedNode> All => field ??= [.. Members(), .. view.UnmanagedNodes(cluster.Spec).Select(Unmanaged)];

    public string PageOf(ClusterMember member) =>
        cluster.Status == ClusterStatus.Ready ? $"/clusters/{cluster.Id}/diagnosis/{member.HostId}" : $"/hosts/{member.HostId}";

    private IEnumerable<ListedNode> Members()
    {
        var nodes = (view.State?.Nodes ?? []).ToLookup(n => n.Name);
        var drift = view.Drift(cluster.Spec).Where(d => d.CanBeRepaired && CanChange).ToLookup(d => d.Node.HostId);
        var moving = view.MovingAt(view.NodesBeganAt);
        var joined = (busy ? cluster.Spec.Members : view.Existing(cluster.Spec)).ToHashSet();
        foreach (var member in cluster.Spec.Members)
        {
            var node = nodes[member.NodeName].FirstOrDefault(n => n.Address != cluster.Spec.TwinOf(member)?.Address);
            if (node is not null || joined.Contains(member))
            {
                var row = Row(member, node);
                yield return row with
                {
                    Drift = drift[member.HostId].FirstOrDefault(),
                    Style = moving.TryGetValue(member.HostId, out var joins) ? StyleOfMoving(joins) : row.Style,
                    Remark = RemarkOn(member, joined.Contains(member)),
                };
            }
        }
    }

    internal static StatusStyle StyleOfMoving(bool joins) =>
        new(VipPicture.Moving(joins), Icons.Material.Outlined.PlayCircle, Severity.Info);

    private static string? RemarkOn(ClusterMember member, bool hasJoined)
    {
        if (!hasJoined)
        {
            return T("Not joined");
        }

        return Show.Host(member.HostName) == member.NodeName ? null : T("on host {0}", member.HostName);
    }

    private ListedNode Unmanaged(NodeState node) =>
        Row(null, node) with
        {
            Remark = cluster.Spec.NotCleaned.Any(m => m.NodeName == node.Name) ? T("removed, not cleaned") : T("not managed by the panel"),
        };

    private ListedNode Row(ClusterMember? member, NodeState? node)
    {
        if (node is null)
        {
            var text = view.State is null ? T("not checked yet") : T("not in the cluster");
            return new(member, null, new(text, Icons.Material.Outlined.HelpOutline, Severity.Normal));
        }

        // Kubernetes reports a dead node as Ready for almost a minute.
        return view.Probes.Any(p => p.IsDead && p.Master.Address == node.Address)
            ? new(member, node, StatusStyle.Of(HealthLevel.Down) with { Text = T("Unreachable") })
            : new(member, node, StatusStyle.Of(node).Past(IsOld)) { IsReady = node.Ready == true, Since = IsOld ? null : node.Since };
    }
}

using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Monitoring;
using Microsoft.AspNetCore.Components;

namespace ClusterPanel.Web.Components.Pages.Clusters;

public sealed partial class NodesPanel
{
    [Inject]
    public required TimeProvider Time { get; init; }

    [Parameter, EditorRequired]
    public required Cluster Cluster { get; set; }

    /// <summary>The last known state of the cluster, or null.</summary>
    [Parameter]
    public ClusterState? State { get; set; }

    /// <summary>Members that have not joined, or have left.</summary>
    [Parameter]
    public IReadOnlyList<ClusterMember> Absent { get; set; } = [];

    /// <summary>Why the cluster cannot be read now, or null.</summary>
    [Parameter]
    public string? Error { get; set; }

    /// <summary>True if a deployment of the cluster is in progress.</summary>
    [Parameter]
    public bool Busy { get; set; }

    [Parameter]
    public EventCallback<ClusterMember> OnCordon { get; set; }

    [Parameter]
    public EventCallback<ClusterMember> OnUncordon { get; set; }

    private string Problem =>
        State is null
            ? "The cluster cannot be read at the moment."
            : "The cluster cannot be read at the moment. The table shows the last known state.";

    private IEnumerable<NodeState> UnmanagedNodes => State!.Nodes.Where(n => Cluster.Spec.Members.All(m => m.NodeName != n.Name));

    private NodeState? NodeOf(ClusterMember member) =>
        State?.Nodes.FirstOrDefault(n => n.Name == member.NodeName && n.Address != Cluster.Spec.TwinOf(member)?.Address);

    private bool CanReplace(ClusterMember member) => !Busy && Cluster.Status == ClusterStatus.Ready && member.Role == NodeRole.ControlPlane;

    private bool IsNotCleaned(NodeState node) => Cluster.Spec.NotCleaned.Any(m => m.NodeName == node.Name);

    private static string Balancer(ClusterMember member) =>
        (member.Role, member.LoadBalancer) switch
        {
            (NodeRole.ControlPlane, _) => "",
            (_, LoadBalancerKind.Ipvs) => "IPVS",
            (_, LoadBalancerKind.Nftables) => "nftables",
            _ => "automatic",
        };
}

namespace ClusterPanel.Web.Api.Contracts;

/// <summary>Last known state of a cluster.</summary>
/// <param name="Nodes">Its nodes, or null if its API has never responded.</param>
/// <param name="Error">Why the cluster's API does not respond, or null. If set, nodes hold the last known state.</param>
/// <param name="SeenAt">When the cluster's API last responded.</param>
/// <param name="Concerns">Conditions that need an operator's attention: the texts of the findings in the cluster's health.</param>
/// <param name="Drift">Nodes with configuration drift.</param>
/// <param name="Silent">Members that do not respond to SSH. Their configuration is unknown.</param>
/// <param name="Edits">Edits by hand, or null if the cluster has not been compared yet.</param>
/// <param name="Current">True if the panel has read the masters, the nodes and the hosts since the last deployment has ended.</param>
internal sealed record StateAnswer(
    IReadOnlyList<NodeState>? Nodes,
    string? Error,
    DateTimeOffset? SeenAt,
    IReadOnlyList<string> Concerns,
    IReadOnlyList<DriftAnswer> Drift,
    IReadOnlyList<SilentAnswer> Silent,
    EditsAnswer? Edits,
    bool Current
)
{
    public static StateAnswer Of(Core.Clusters.ClusterSpec spec, Core.Monitoring.ClusterView view, bool isCurrent) =>
        new(
            view.State?.Nodes.Select(ContractMapping.ToContract).ToList(),
            view.Error?.English,
            view.State?.ReadAt,
            [
                .. view
                    .Report.Findings.Where(f => f.IsProblem)
                    .Select(f => (string?)f.Text.English)
                    .DefaultIfEmpty(view.Error?.English)
                    .OfType<string>(),
            ],
            [.. view.Drift(spec).Select(d => new DriftAnswer(d.Node.HostName, [.. d.What.Select(m => m.English)], d.CanBeRepaired))],
            [.. view.Unreachable(spec).Select(s => new SilentAnswer(s.Host.HostName, s.Why.English))],
            view.Edits?.ToContract(),
            isCurrent
        );
}

/// <summary>A node, as the cluster's API reports it.</summary>
/// <param name="Name">Name of the node.</param>
/// <param name="Role">ControlPlane for a master, or Worker.</param>
/// <param name="Ready">Condition Ready of the node; null if it is unknown.</param>
/// <param name="Version">Version of kubelet.</param>
/// <param name="Address">Internal IP address.</param>
/// <param name="Since">When the condition Ready last changed.</param>
/// <param name="Schedulable">False if the node is cordoned.</param>
/// <param name="Roles">Roles in kubectl's list of nodes, such as "control-plane,master", or "&lt;none&gt;".</param>
internal sealed record NodeState(
    string Name,
    NodeRole Role,
    bool? Ready,
    string Version,
    string Address,
    DateTimeOffset? Since,
    bool Schedulable,
    string Roles
);

/// <summary>Labels and taints of a node.</summary>
/// <param name="Node">Name of the node.</param>
/// <param name="Labels">Labels and taints, as kubectl writes them: disk=ssd, gpu=true:NoSchedule.</param>
internal sealed record LabelsAnswer(string Node, IReadOnlyList<string> Labels);

/// <summary>Configuration drift of a node.</summary>
/// <param name="Host">The node's host.</param>
/// <param name="What">One sentence for each difference.</param>
/// <param name="CanBeRepaired">True if a repair fixes the difference.</param>
internal sealed record DriftAnswer(string Host, IReadOnlyList<string> What, bool CanBeRepaired);

/// <summary>An unreachable host.</summary>
/// <param name="Host">The host.</param>
/// <param name="Why">The error.</param>
internal sealed record SilentAnswer(string Host, string Why);

/// <summary>Leftovers on a host: what a reset or a cleanup would undo.</summary>
/// <param name="Host">The host.</param>
/// <param name="Left">One line for each leftover; empty if the host is clean.</param>
/// <param name="Error">Why the host could not be checked, or null.</param>
internal sealed record LeftAnswer(string Host, IReadOnlyList<string> Left, string? Error);

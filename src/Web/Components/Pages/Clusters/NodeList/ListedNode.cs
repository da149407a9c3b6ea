using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Web.Components.Controls;

namespace ClusterPanel.Web.Components.Pages.Clusters;

/// <summary>A row in the list of a cluster's nodes.</summary>
/// <param name="Member">The panel's record, or null if it does not manage the Node.</param>
/// <param name="Node">What Kubernetes reports, or null.</param>
public sealed record ListedNode(ClusterMember? Member, NodeState? Node, StatusStyle Style)
{
    public string Name => Member?.NodeName ?? Node!.Name;

    public NodeRole Role => Member?.Role ?? Node!.Role;

    public string Address => Member?.Address ?? Node!.Address;

    public bool IsReady { get; init; }

    public bool IsCordoned => Node is { Schedulable: false };

    /// <summary>When it got its state, if that is known.</summary>
    public DateTimeOffset? Since { get; init; }

    /// <summary>What is unusual about its membership or name, or null.</summary>
    public string? Remark { get; init; }

    /// <summary>Configuration drift that a repair would end, or null.</summary>
    public NodeDrift? Drift { get; init; }

    /// <summary>Lower for a node that needs more attention.</summary>
    public int Rank =>
        !IsReady ? 0
        : IsCordoned || Drift is not null ? 1
        : 2;

    /// <summary>Roles from its labels that say more than <see cref="Role"/>.</summary>
    public IEnumerable<string> OwnRoles => (Node?.Roles.Split(',') ?? []).Except(["<none>", "control-plane", "master", "worker"]);
}

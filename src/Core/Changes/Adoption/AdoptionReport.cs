using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.Changes;

/// <summary>What the panel has read of a cluster that another tool has made.</summary>
/// <param name="Facts">Maker, versions, runtime, etcd, endpoint, load balancing, networks and certificates.</param>
/// <param name="Nodes">The nodes that were read, masters first.</param>
/// <param name="Missing">Addresses of other nodes, whose hosts the panel lacks or cannot read.</param>
/// <param name="Risks">What endangers the cluster today.</param>
/// <param name="BeforeTakeOver">What a take-over needs first.</param>
/// <param name="BeforeUpgrade">What must change before or during its upgrades.</param>
/// <param name="Obstacles">Why the panel cannot adopt it. Empty if it can.</param>
public sealed record AdoptionReport(
    IReadOnlyList<(Message Topic, Message Text)> Facts,
    IReadOnlyList<ClusterMember> Nodes,
    IReadOnlyList<string> Missing,
    IReadOnlyList<Message> Risks,
    IReadOnlyList<Message> BeforeTakeOver,
    IReadOnlyList<Message> BeforeUpgrade,
    IReadOnlyList<Message> Obstacles
);

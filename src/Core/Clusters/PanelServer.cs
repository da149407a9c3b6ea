namespace ClusterPanel.Core.Clusters;

/// <summary>The server on which this panel process runs. It can be a node of a cluster.</summary>
/// <param name="HostName">Its hostname, without a domain.</param>
public sealed record PanelServer(string HostName, IReadOnlyList<string> Addresses)
{
    /// <summary>Where the panel keeps its backups and its master key.</summary>
    public IReadOnlyList<string> RecoveryPaths { get; init; } = [];

    /// <summary>The member that is this server, or null. A host behind a bastion can have the same private address.</summary>
    public ClusterMember? Among(IEnumerable<ClusterMember> members) =>
        members.FirstOrDefault(m =>
            Addresses.Contains(m.Address) && m.NodeName.Split('.')[0].Equals(HostName, StringComparison.OrdinalIgnoreCase)
        );
}

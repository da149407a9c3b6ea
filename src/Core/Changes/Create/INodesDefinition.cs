namespace ClusterPanel.Core.Changes;

/// <summary>New nodes as a user writes them down: hosts by ID, name, address or range. Null is what the user has left out.</summary>
public interface INodesDefinition
{
    /// <summary>Hosts that become masters, in join order.</summary>
    IReadOnlyList<string>? Masters { get; }

    /// <summary>Hosts that become workers.</summary>
    IReadOnlyList<string>? Workers { get; }

    /// <summary>The address that other nodes use, by host.</summary>
    IReadOnlyDictionary<string, string>? Addresses { get; }

    /// <summary>Labels and taints, by host.</summary>
    IReadOnlyDictionary<string, IReadOnlyList<string>>? Labels { get; }
}

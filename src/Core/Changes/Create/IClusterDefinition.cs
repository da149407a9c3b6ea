using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.Changes;

/// <summary>A cluster as a user writes it down, for <see cref="ClusterResolver"/>. Null is what the user has left out.</summary>
public interface IClusterDefinition : INodesDefinition
{
    /// <summary>Name of the cluster.</summary>
    string? Name { get; }

    /// <summary>ID, file name or version of the package.</summary>
    string? Package { get; }

    /// <inheritdoc cref="ClusterRequest.CniManifest"/>
    string? CniManifest { get; }

    /// <inheritdoc cref="ClusterRequest.AddOns"/>
    IReadOnlyList<string>? AddOns { get; }

    /// <inheritdoc cref="ClusterRequest.WithoutAddOns"/>
    IReadOnlyList<string>? WithoutAddOns { get; }

    /// <inheritdoc cref="ClusterRequest.Images"/>
    IReadOnlyList<string>? Images { get; }

    /// <summary>The defaults with the values that the user has given.</summary>
    ClusterSettings ApplyTo(ClusterDefaults defaults);
}

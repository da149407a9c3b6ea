namespace ClusterPanel.Core.Builds;

/// <summary>
/// The package that a user wants the panel to build. It has the owner's files as texts. With paths, a user could pack and download any file
/// of the panel's server.
/// </summary>
/// <param name="Version">A patch of Kubernetes, or a minor version for its newest patch.</param>
public sealed record BuildOrder(string Version)
{
    /// <summary>The oldest minor version that can be built.</summary>
    public const int OldestMinor = 24;

    /// <summary><c>amd64</c> or <c>arm64</c>. Null for that of <see cref="BasedOn"/>, or else of most hosts.</summary>
    public string? Architecture { get; init; }

    /// <summary><c>calico</c>, <c>flannel</c> or <c>none</c>. Null for Calico, unless another field provides the pod network.</summary>
    public string? PodNetwork { get; init; }

    /// <summary>The manifest of the owner's own pod network, or null.</summary>
    public string? PodNetworkManifest { get; init; }

    /// <summary>Names of add-ons that the builder knows.</summary>
    public IReadOnlyList<string> AddOns { get; init; } = [];

    /// <summary>The default add-ons to leave out. A package that is <see cref="BasedOn"/> another has the add-ons of that one.</summary>
    public IReadOnlyList<string> WithoutAddOns { get; init; } = [];

    /// <summary>The manifests of the owner's own add-ons, by name.</summary>
    public IReadOnlyDictionary<string, string> AddOnManifests { get; init; } = new Dictionary<string, string>();

    /// <summary>Names of more images.</summary>
    public IReadOnlyList<string> Images { get; init; } = [];

    /// <summary>Other versions than the default ones, such as <c>runc=1.4.3</c>, and tags such as <c>etcd=3.6.6-0</c>.</summary>
    public IReadOnlyList<string> Versions { get; init; } = [];

    /// <summary>ID of a package whose pod network, add-ons, additional images and programs the new one gets too, or null.</summary>
    public Guid? BasedOn { get; init; }
}

namespace ClusterPanel.Builder.Parts;

/// <summary>What a package is to contain.</summary>
/// <param name="Version">A patch of Kubernetes, or a minor version for its newest patch.</param>
/// <param name="Architecture"><c>amd64</c> or <c>arm64</c>.</param>
public sealed record BuildRequest(string Version, string Architecture)
{
    public const string Calico = "calico";
    public const string Flannel = "flannel";
    public const string NoNetwork = "none";

    /// <summary>One of the names above, or the path of a manifest.</summary>
    public string PodNetwork { get; init; } = Calico;

    /// <summary>Other versions than the default ones, such as <c>runc=1.4.3</c>.</summary>
    public IReadOnlyList<string> Versions { get; init; } = [];

    /// <summary>Names of more images.</summary>
    public IReadOnlyList<string> Images { get; init; } = [];

    /// <summary>Paths of more programs for hosts.</summary>
    public IReadOnlyList<string> Programs { get; init; } = [];
}

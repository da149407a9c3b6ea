using ClusterPanel.Core;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Builder.Parts;

/// <summary>What a package is to contain.</summary>
/// <param name="Version">A patch of Kubernetes, or a minor version for its newest patch.</param>
/// <param name="Architecture"><c>amd64</c> or <c>arm64</c>.</param>
public sealed record BuildRequest(string Version, string Architecture)
{
    public const string Calico = "calico";
    public const string Flannel = "flannel";
    public const string NoNetwork = "none";
    public const string Traefik = "traefik";

    /// <summary>The add-ons that the builder knows.</summary>
    public static IReadOnlyList<string> KnownAddOns { get; } = [AddOn.MetricsServer, AddOn.LocalPath, Traefik, AddOn.MetalLb];

    /// <summary><see cref="Calico"/>, <see cref="Flannel"/>, <see cref="NoNetwork"/>, or the path of a manifest.</summary>
    public string PodNetwork { get; init; } = Calico;

    /// <summary>The name of an own manifest in the package. A cluster looks for its pod network under the name that it had.</summary>
    public string OwnNetworkName { get; init; } = "cni";

    /// <summary>Each add-on is a name from <see cref="KnownAddOns"/>, or the path of a manifest, whose file names the add-on.</summary>
    public IReadOnlyList<string> AddOns { get; init; } = [];

    /// <summary>Names of more add-ons, without which the build goes on if a source lacks them.</summary>
    public IReadOnlyList<string> DefaultAddOns { get; init; } = [];

    /// <summary>Other versions than the default ones, such as <c>runc=1.4.3</c>, and tags such as <c>etcd=3.6.6-0</c>.</summary>
    public IReadOnlyList<string> Versions { get; init; } = [];

    /// <summary>Names of more images.</summary>
    public IReadOnlyList<string> Images { get; init; } = [];

    /// <summary>Paths of more programs for hosts.</summary>
    public IReadOnlyList<string> Programs { get; init; } = [];

    /// <summary>The parts of the package that this one follows, or null. No part gets an older version, and its images stay.</summary>
    public PartList? Earlier { get; init; }

    /// <summary>This request with the <see cref="AddOn.Defaults"/> that it lacks, except those that the owner leaves out.</summary>
    /// <param name="field">Name of the field for <paramref name="without"/> in errors.</param>
    /// <exception cref="InvalidInputException">One of these is no default add-on, or is also chosen.</exception>
    public BuildRequest WithDefaults(IReadOnlyList<string> without, string field)
    {
        List<string> chosen = [.. AddOns.Select(addOn => Path.GetFileNameWithoutExtension(addOn))];
        InvalidInputException.ThrowIfAny([.. AddOn.CheckLeftOut(without, chosen, field)]);
        return this with { DefaultAddOns = [.. AddOn.Defaults.Except(chosen).Except(without)] };
    }
}

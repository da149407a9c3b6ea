using System.Globalization;
using ClusterPanel.Core.Builds;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Core.ClusterFiles;

/// <summary>Finds the packages for the version that a file wants, and what has to be built.</summary>
internal sealed class FilePackages
{
    private readonly ClusterFile _file;
    private readonly IReadOnlyList<OfflinePackage> _packages;
    private readonly string? _architecture;

    /// <param name="packages">The packages that fit the cluster, newest first.</param>
    /// <param name="architecture">That of its hosts, or null if it is not known yet.</param>
    public FilePackages(ClusterFile file, IEnumerable<OfflinePackage> packages, string? architecture)
    {
        (_file, _architecture) = (file, architecture);
        _packages = [.. packages.OrderBy(p => p.Obstacle is not null)];
        Named = ClusterResolver.FindPackage(file.Spec.Package, _packages);
        Version = (file.Spec.Version ?? Named?.Manifest.Version.ToString())?.TrimStart('v');
        if (Named is not null && !Accepts(Named.Manifest.Version))
        {
            throw file.Invalid(
                "spec.package",
                ClusterFileMessages.PackageOfOtherVersion(Named.FileName, Named.Manifest.Version.ToString())
            );
        }

        if (Version is null)
        {
            ThrowIfNamedIsMissing();
        }
    }

    /// <summary>A patch or a minor version. Null if the file names none.</summary>
    public string? Version { get; }

    public OfflinePackage? Named { get; }

    /// <summary>What the calls so far have missed.</summary>
    public List<BuildOrder> Builds { get; } = [];

    /// <summary>The first version that the file accepts.</summary>
    public KubernetesVersion Lowest => KubernetesVersion.TryParse(Version, out var exact) ? exact : new(1, Minor, 0);

    private int Minor => int.Parse(Version!.Split('.')[1], CultureInfo.InvariantCulture);

    public bool Accepts(KubernetesVersion version) => Version is null || Is(version, Version);

    /// <summary>Null if it has to be built.</summary>
    public OfflinePackage? ForCreation() =>
        Version is null ? throw _file.Invalid("spec.version", ClusterFileMessages.FieldMissing) : Target(null);

    /// <summary>A package for each minor version on the way, as far as they exist.</summary>
    public IReadOnlyList<OfflinePackage> ForUpgrade(ClusterSpec spec)
    {
        if (Lowest < spec.Version)
        {
            throw _file.Invalid("spec.version", ChangesMessages.DowngradeNotSupported(spec.Version, Lowest));
        }

        var between = Enumerable
            .Range(spec.Version.Minor, Minor - spec.Version.Minor)
            .Skip(1)
            .Select(m => Newest($"1.{m}", m, spec))
            .ToList();
        return [.. between.Append(Target(spec)).OfType<OfflinePackage>()];
    }

    public OfflinePackage? ForAddOns(ClusterSpec spec) => Named ?? _packages.FirstOrDefault(p => p.Id == spec.PackageId);

    private OfflinePackage? Target(ClusterSpec? spec)
    {
        ThrowIfNamedIsMissing();
        return Named ?? Newest(Version!, Minor, spec);
    }

    private void ThrowIfNamedIsMissing()
    {
        if (_file.Spec.Package is { } name && Named is null)
        {
            throw _file.Invalid("spec.package", ClusterFileMessages.PackageUnknown(InputText.Shown(name)));
        }
    }

    private OfflinePackage? Newest(string version, int minor, ClusterSpec? spec)
    {
        var addOns = _file.Spec.NeededAddOns();
        var found = _packages
            .Where(p =>
                p.Obstacle is null
                && Is(p.Manifest.Version, version)
                && p.Manifest.Architecture == (_architecture ?? p.Manifest.Architecture)
            )
            .MaxBy(p => (!p.Manifest.IsSimulator, addOns.All(name => p.Manifest.AddOns.Any(a => a.Name == name)), p.Manifest.Version));
        if (found is not null)
        {
            return found;
        }

        if (spec is { Runtime: RuntimeKind.Docker })
        {
            throw _file.Invalid("spec.version", ClusterFileMessages.PackageWithDockerMissing(version));
        }

        if (minor < BuildOrder.OldestMinor || spec is { IsSimulator: true })
        {
            throw _file.Invalid("spec.version", ClusterFileMessages.PackageNotBuildable(version));
        }

        var basis = _packages.FirstOrDefault(p => p.Id == spec?.PackageId && p.Obstacle is null);
        Builds.Add(
            new(version)
            {
                Architecture = _architecture,
                BasedOn = basis?.Id,
                PodNetwork = basis is null && _file.Spec.CniManifest == ClusterSpec.OwnNetwork ? ClusterSpec.OwnNetwork : null,
                AddOns = [.. addOns.Except(basis?.Manifest.AddOns.Select(a => a.Name) ?? [])],
            }
        );
        return null;
    }

    private static bool Is(KubernetesVersion version, string wanted) =>
        version.ToString() == $"v{wanted}" || wanted == $"1.{version.Minor}";
}

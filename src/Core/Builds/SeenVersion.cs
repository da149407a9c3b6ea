using ClusterPanel.Core.Packages;

namespace ClusterPanel.Core.Builds;

/// <summary>A version of a part that is known to exist.</summary>
/// <param name="Part">The name of a <see cref="PartLine"/>, or <see cref="Kubernetes"/>.</param>
/// <param name="At">When a look-up found it, or when a package with it was registered. Null for a patch of the panel's own table.</param>
public sealed record SeenVersion(string Part, Version Version, DateTimeOffset? At)
{
    public const string Kubernetes = "kubernetes";

    /// <summary>The newest version of each part for a minor version of Kubernetes, by name.</summary>
    /// <param name="lookedUp">What look-ups have found.</param>
    public static Dictionary<string, SeenVersion> NewestFor(
        int minor,
        IEnumerable<SeenVersion> lookedUp,
        IEnumerable<OfflinePackage> packages
    )
    {
        var lines = PartLine.For(minor);
        var ofTable = lines.Values.Select(line => new SeenVersion(line.Part, line.Oldest, null));
        return ofTable
            .Concat(lookedUp)
            .Concat(packages.SelectMany(In))
            .Where(seen =>
                seen.Part == Kubernetes ? seen.Version.Minor == minor : lines.GetValueOrDefault(seen.Part)?.Has(seen.Version) == true
            )
            .GroupBy(seen => seen.Part)
            .ToDictionary(same => same.Key, same => same.MaxBy(seen => (seen.Version, seen.At))!, StringComparer.Ordinal);
    }

    // A pre-release is no number.
    private static IEnumerable<SeenVersion> In(OfflinePackage package)
    {
        var parts = package.Manifest.Parts.Select(part => (part.Name, part.Version));
        foreach (var (name, text) in parts.Append((Kubernetes, package.Manifest.Version.ToString().TrimStart('v'))))
        {
            if (Version.TryParse(text, out var version))
            {
                yield return new(name, version, package.RegisteredAt);
            }
        }
    }
}

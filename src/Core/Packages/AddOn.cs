namespace ClusterPanel.Core.Packages;

/// <summary>A manifest of a package that clusters get only on request.</summary>
/// <param name="Name">The name in <c>addons/NAME.yaml</c>. It has only letters, digits and <c>. _ + -</c>.</param>
/// <param name="Images">Full names of the package's images that the manifest names.</param>
public sealed record AddOn(string Name, IReadOnlyList<string> Images);

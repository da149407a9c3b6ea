namespace ClusterPanel.Infrastructure.Packages;

/// <summary>A reference from one file of an image archive to another.</summary>
/// <param name="File">The file's name in the archive.</param>
/// <param name="Size">The file's length, if stated.</param>
/// <param name="Platform">The platform, such as <c>linux/amd64</c>, if stated.</param>
/// <param name="Name">The image's name, in an index.</param>
internal sealed record ImageReference(string File, long? Size, string? Platform, string? Name);

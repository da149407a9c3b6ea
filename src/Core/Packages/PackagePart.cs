using System.Text.Json;

namespace ClusterPanel.Core.Packages;

/// <summary>A file or an image, as the <c>manifest.json</c> of a built package states it.</summary>
/// <param name="Name">Its name in the package.</param>
/// <param name="Version">Its version, or empty for the owner's own file.</param>
/// <param name="Source">Upstream's URL or name of the image, or the name of the owner's own file.</param>
/// <param name="Sha256">Of the file, or of the image's manifest.</param>
/// <param name="Mirror">The mirror if only that one vouches for the checksum.</param>
public sealed record PackagePart(string Name, string Version, string Source, string Sha256, string? Mirror = null)
{
    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web)
    {
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
    };

    // Packages of other tools can have any text under this name.
    internal static IReadOnlyList<PackagePart> Read(string? manifestJson)
    {
        try
        {
            return [.. JsonSerializer.Deserialize<Document>(manifestJson ?? "null", Json)?.Parts.OfType<PackagePart>() ?? []];
        }
        catch (JsonException)
        {
            return [];
        }
    }

    private sealed record Document(IReadOnlyList<PackagePart?> Parts);
}

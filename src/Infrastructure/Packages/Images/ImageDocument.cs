using System.Text.Json;

namespace ClusterPanel.Infrastructure.Packages;

/// <summary>The parts of a JSON file in an image archive that lead from an image to its layers.</summary>
/// <param name="Children">In a list: its manifests, most of them for other platforms.</param>
/// <param name="Parts">In a manifest: its configuration, then its layers.</param>
/// <param name="Architecture">In a configuration: the image's architecture.</param>
internal sealed record ImageDocument(IReadOnlyList<ImageReference> Children, IReadOnlyList<ImageReference> Parts, string? Architecture)
{
    // containerd's annotation for the name of an image, and the one that other programs use.
    private static readonly string[] NameAnnotations = ["io.containerd.image.name", "org.opencontainers.image.ref.name"];

    /// <summary>Reads an index, a list, a manifest or a configuration of OCI or Docker. Other files have an empty result.</summary>
    public static ImageDocument Read(JsonElement root) =>
        new(
            [.. Items(root, "manifests").Select(Reference)],
            [
                .. Property(root, "config") is { ValueKind: JsonValueKind.Object } config && Text(config, "digest") is not null
                    ? new[] { Reference(config) }
                    : [],
                .. Items(root, "layers").Select(Reference),
            ],
            Text(root, "architecture")
        );

    /// <summary>Reads Docker's <c>manifest.json</c>: the names of each image, and the files of its configuration and layers.</summary>
    public static IEnumerable<(IReadOnlyList<string> Names, IReadOnlyList<ImageReference> Parts)> ReadDocker(JsonElement root) =>
        Items(root)
            .Select(image =>
                (
                    (IReadOnlyList<string>)[.. Texts(image, "RepoTags")],
                    (IReadOnlyList<ImageReference>)
                        [
                            .. new[] { Text(image, "Config") ?? "" }
                                .Concat(Texts(image, "Layers"))
                                .Select(file => new ImageReference(file, null, null, null)),
                        ]
                )
            );

    /// <summary>Reads an entry of an index, a list or a manifest.</summary>
    public static ImageReference Reference(JsonElement descriptor)
    {
        var platform = Property(descriptor, "platform");
        var annotations = Property(descriptor, "annotations");
        return new(
            "blobs/" + (Text(descriptor, "digest") ?? "").Replace(':', '/'),
            Property(descriptor, "size") is { ValueKind: JsonValueKind.Number } size && size.TryGetInt64(out var length) ? length : null,
            Text(platform, "architecture") is { } architecture ? $"{Text(platform, "os")}/{architecture}" : null,
            NameAnnotations.Select(a => Text(annotations, a)).FirstOrDefault(IsName)
        );
    }

    // containerd writes only the tag into the second annotation.
    private static bool IsName(string? text) => text is not null && text.AsSpan().IndexOfAny('/', ':') > 0;

    private static JsonElement Property(JsonElement element, string name) =>
        element.ValueKind == JsonValueKind.Object && element.TryGetProperty(name, out var value) ? value : default;

    private static string? Text(JsonElement element, string name) =>
        Property(element, name) is { ValueKind: JsonValueKind.String } value ? value.GetString() : null;

    private static IEnumerable<string> Texts(JsonElement element, string name) =>
        Items(element, name).Where(v => v.ValueKind == JsonValueKind.String).Select(v => v.GetString()!).Where(v => v.Length > 0);

    private static JsonElement.ArrayEnumerator Items(JsonElement element, string name) => Items(Property(element, name));

    private static JsonElement.ArrayEnumerator Items(JsonElement element) =>
        element.ValueKind == JsonValueKind.Array ? element.EnumerateArray() : default;
}

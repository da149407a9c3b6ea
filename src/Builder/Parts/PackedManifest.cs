using System.Text.RegularExpressions;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Builder.Parts;

/// <summary>The manifest of a pod network or an add-on as the package has it, and the images that it needs.</summary>
internal sealed partial record PackedManifest(string Text, IReadOnlyList<string> Images)
{
    public const string Busybox = "docker.io/library/busybox:1.37.0";

    /// <exception cref="FormatException">The text cannot be used. The message completes a sentence about the file.</exception>
    public static PackedManifest Of(Part part, string original)
    {
        var text = original.Replace("\r\n", "\n", StringComparison.Ordinal);
        if (part is { IsDownload: true, Name: BuildRequest.Traefik })
        {
            using var ours = new StreamReader(typeof(PackedManifest).Assembly.GetManifestResourceStream("traefik.yaml")!);
            text = $"{text.TrimEnd('\n')}\n---\n{ours.ReadToEnd().Replace("@VERSION@", part.Version, StringComparison.Ordinal)}";
        }

        var images = PodImages.Read(text);

        // The pod that makes a volume's folder is a text in a ConfigMap, and its image has no tag.
        if (part is { IsDownload: true, Name: AddOn.LocalPath })
        {
            text = ImagePattern().Replace(text, m => m.Value.Split('/')[^1] == "busybox" ? Busybox : m.Value);
            images = [.. images.Union(ImagePattern().Matches(text).Select(m => m.Value))];
        }

        // A pod that names a digest would pull its image, because hosts know only the tag.
        return new(
            images.Where(i => i.Contains('@')).Aggregate(text, (t, i) => t.Replace(i, i.Split('@')[0], StringComparison.Ordinal)),
            images
        );
    }

    [GeneratedRegex("""(?<=^[ -]+image: ["']?)[^\s"']+""", RegexOptions.Multiline)]
    private static partial Regex ImagePattern();
}

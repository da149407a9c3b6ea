using System.Text.RegularExpressions;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Builder.Parts;

/// <summary>An image as a pod names it.</summary>
internal static partial class ImageReference
{
    /// <summary>The image, or null if the text is invalid or has a digest without a tag. Hosts know imported images only by tag.</summary>
    public static Part? Parse(string text)
    {
        var full = ImageName.Full(text);
        var match = Pattern().Match(full);
        return match.Success && Uri.IsWellFormedUriString($"https://{full}", UriKind.Absolute)
            ? new Part(PartKind.Image, ImageName.Full(ImageName.Familiar(match.Groups["name"].Value)), match.Groups["tag"].Value, full)
            {
                Sha256 = match.Groups["digest"] is { Success: true } digest ? digest.Value : null,
            }
            : null;
    }

    [GeneratedRegex(
        @"^(?<name>[a-z0-9.-]+(?::\d+)?(?:/[a-z0-9][a-z0-9._-]*)+:(?<tag>\w[\w.-]{0,127}))(?:@sha256:(?<digest>[0-9a-f]{64}))?\z",
        RegexOptions.ECMAScript
    )]
    private static partial Regex Pattern();
}

using System.Text.RegularExpressions;

namespace ClusterPanel.Core.Changes;

/// <summary>Reads the versions of programs and images.</summary>
internal static partial class PartVersion
{
    /// <summary>The first numbers of a text such as <c>v3.31.2-amd64</c>, or null.</summary>
    public static Version? Number(string? text)
    {
        var match = Numbers().Match(text ?? "");
        if (!match.Success)
        {
            return null;
        }

        var hasPatch = match.Groups[1].Success;
        return Version.Parse(hasPatch ? match.Value : match.Value + ".0");
    }

    /// <summary>The last part of an image's name, which stays when its project moves to another registry.</summary>
    public static string NameOf(string image) => Split(image)[0];

    public static string TagOf(string image) => Split(image).ElementAtOrDefault(1) ?? "latest";

    private static string[] Split(string image) => image.Split('@')[0].Split('/')[^1].Split(':');

    [GeneratedRegex(@"[0-9]{1,9}\.[0-9]{1,9}(\.[0-9]{1,9})?", RegexOptions.CultureInvariant)]
    private static partial Regex Numbers();
}

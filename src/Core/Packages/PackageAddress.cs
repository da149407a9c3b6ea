using System.Text.RegularExpressions;

namespace ClusterPanel.Core.Packages;

/// <summary>The HTTP or HTTPS URL of a package.</summary>
public sealed partial class PackageAddress
{
    private const int MaxLength = 2048;

    private PackageAddress(Uri uri) => Uri = uri;

    /// <summary>The complete URL. User name, password and query can be secret.</summary>
    public Uri Uri { get; }

    /// <summary>The URL without parts that can be secret, for pages and logs.</summary>
    public string Shown => Uri.GetComponents(UriComponents.SchemeAndServer | UriComponents.Path, UriFormat.UriEscaped);

    /// <summary>Name of the file at this URL.</summary>
    public string FileName => PackageFileName.Of(Uri.UnescapeDataString(Uri.AbsolutePath)) ?? "package.tar.gz";

    /// <summary>The MD5 that URLs of Sealos contain as a folder name (<c>…/MD5-1.17.0/kube1.17.0.tar.gz</c>), or null.</summary>
    public string? Md5 => Md5Pattern().Match(Uri.AbsolutePath) is { Success: true } folder ? folder.Groups[1].Value : null;

    /// <summary>Parses typed text.</summary>
    /// <exception cref="InvalidInputException">The text is not an HTTP or HTTPS URL. The error names <paramref name="field"/>.</exception>
    public static PackageAddress Parse(string? text, string field) =>
        text is not null
        && InputText.IsName(text, MaxLength)
        && Uri.TryCreate(text.Trim(), UriKind.Absolute, out var uri)
        && (uri.Scheme == Uri.UriSchemeHttps || uri.Scheme == Uri.UriSchemeHttp)
        && uri.Host.Length > 0
            ? new PackageAddress(uri)
            : throw new InvalidInputException(field, PackageMessages.AddressInvalid);

    /// <summary>Parses a URL for hosts. It must not contain secrets, because plans show it to all users.</summary>
    /// <returns>The URL, or null if the text is empty.</returns>
    /// <exception cref="InvalidInputException">The text is not an HTTP or HTTPS URL, or it can contain a secret.</exception>
    public static string? ParseForHosts(string? text, string field)
    {
        if (string.IsNullOrWhiteSpace(text))
        {
            return null;
        }

        var uri = Parse(text, field).Uri;
        return uri.UserInfo.Length == 0 && uri.Query.Length == 0 && uri.Fragment.Length == 0
            ? uri.AbsoluteUri
            : throw new InvalidInputException(field, PackageMessages.HostAddressSecret);
    }

    [GeneratedRegex("/([0-9a-f]{32})-v?[0-9][^/]*/[^/]+$", RegexOptions.CultureInvariant)]
    private static partial Regex Md5Pattern();
}

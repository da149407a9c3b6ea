using System.Text.RegularExpressions;
using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.Runtime;

/// <summary>Checks the proxy of a cluster's settings. Errors do not quote the URL, which can have a password.</summary>
internal static partial class ImageProxyRules
{
    private const int MaxExceptions = 50;
    private const int LongestLogin = 256;

    public static IEnumerable<FieldError> Check(ImageProxy? proxy) =>
        (proxy is null ? [] : Problems(proxy)).Select(p => new FieldError("imageProxy", p));

    private static IEnumerable<Message> Problems(ImageProxy proxy)
    {
        if (!UrlPattern().IsMatch(proxy.Url) || !Uri.TryCreate(proxy.Url, UriKind.Absolute, out _))
        {
            yield return RegistryMessages.ProxyUrlInvalid;
        }

        if (
            proxy is not { User: null, Password: null }
            && proxy is not { User.Length: > 0 and <= LongestLogin, Password.Content: null or { Length: > 0 and <= LongestLogin } }
        )
        {
            yield return RegistryMessages.ProxyLoginInvalid(LongestLogin);
        }

        if (proxy.NoProxy.Count > MaxExceptions || !proxy.NoProxy.All(ExceptionPattern().IsMatch))
        {
            yield return RegistryMessages.NoProxyInvalid(MaxExceptions);
        }
    }

    [GeneratedRegex(@"^https?://[A-Za-z0-9][A-Za-z0-9._-]{0,200}(:[1-9][0-9]{0,4})?/?\z", RegexOptions.CultureInvariant)]
    private static partial Regex UrlPattern();

    [GeneratedRegex(@"^(\*?\.)?[A-Za-z0-9][A-Za-z0-9._:/-]{0,200}\z", RegexOptions.CultureInvariant)]
    private static partial Regex ExceptionPattern();
}

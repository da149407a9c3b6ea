using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text.RegularExpressions;
using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.Runtime;

/// <summary>Checks the registries of a cluster's settings.</summary>
internal static partial class RegistryRules
{
    private const int MaxRegistries = 20,
        MaxMirrors = 5,
        LongestUser = 256,
        LongestText = 16 * 1024;

    private const string Authority = "[a-z0-9][a-z0-9.-]{0,200}(?::[1-9][0-9]{0,4})?";

    public static IEnumerable<FieldError> Check(ClusterSpec spec) => Check(spec.Registries ?? [], ContainerRuntimes.Of(spec).Registries);

    public static IEnumerable<FieldError> Check(IReadOnlyList<Registry> all, IRegistryConfiguration runtime)
    {
        List<Message> errors =
            all.Count > MaxRegistries || all.Any(r => r.Mirrors.Count > MaxMirrors)
                ? [RegistryMessages.TooMany(MaxRegistries, MaxMirrors)]
                : [.. all.SelectMany(r => Check(r, all)).Distinct()];
        return (errors.Count > 0 ? errors : runtime.Check(all)).Select(e => new FieldError("registries", e));
    }

    /// <summary>The certificates in a text, as PEM without indentation and comments. Empty if it has none, or a damaged one.</summary>
    public static string Certificates(string text)
    {
        var certificates = new X509Certificate2Collection();
        try
        {
            certificates.ImportFromPem(text.TrimStart('\uFEFF'));
            return certificates.Count == text.AsSpan().Count("-----BEGIN") ? certificates.ExportCertificatePems() : "";
        }
        catch (CryptographicException)
        {
            return "";
        }
        finally
        {
            certificates.ToList().ForEach(c => c.Dispose());
        }
    }

    private static IEnumerable<Message> Check(Registry registry, IReadOnlyList<Registry> all)
    {
        var host = registry.Host;
        if (!HostPattern().IsMatch(host) || !Uri.TryCreate("https://" + host, UriKind.Absolute, out _))
        {
            // Without a login that was typed before it.
            yield return RegistryMessages.HostInvalid(host.Split('@')[^1]);
            yield break;
        }

        if (host is "index.docker.io" or "registry-1.docker.io" or "hub.docker.com")
        {
            yield return RegistryMessages.Misnamed(host, Registry.DockerHub);
        }

        if (all.Count(r => r.Host == host) > 1)
        {
            yield return RegistryMessages.HostTwice(host);
        }

        foreach (var (index, mirror) in registry.Mirrors.Index())
        {
            if (!Uri.TryCreate(mirror, UriKind.Absolute, out var url) || !MirrorPattern().IsMatch(url.AbsoluteUri))
            {
                yield return RegistryMessages.MirrorInvalid(index + 1, host);
            }
            else if (all.All(r => r.Host != url.Authority) && all.FirstOrDefault(r => r.Host == url.Authority + ":443") is { } unused)
            {
                // A mirror's CA and login are looked up without the default port.
                yield return RegistryMessages.Misnamed(unused.Host, url.Authority);
            }
            else if (url.Scheme == Uri.UriSchemeHttp && all.Any(r => r.Host == url.Authority && r.User is not null))
            {
                yield return RegistryMessages.LoginWithoutTls(url.Authority);
            }
        }

        if (registry.Ca is { } ca && (ca.Length > LongestText || Certificates(ca).Length == 0))
        {
            yield return RegistryMessages.CaInvalid(host, LongestText);
        }

        if (registry is not { User: null, Password: null } && !HasValidLogin(registry))
        {
            yield return RegistryMessages.LoginInvalid(host, LongestUser, LongestText);
        }
    }

    private static bool HasValidLogin(Registry registry) =>
        registry is { User.Length: > 0 and <= LongestUser, Password: { Content: null or { Length: > 0 and <= LongestText } } }
        && !registry.User.Any(c => c == ':' || char.IsControl(c));

    [GeneratedRegex($@"^{Authority}\z", RegexOptions.CultureInvariant)]
    private static partial Regex HostPattern();

    [GeneratedRegex("^https?://" + Authority + @"/[A-Za-z0-9._/-]{0,200}\z", RegexOptions.CultureInvariant)]
    private static partial Regex MirrorPattern();
}

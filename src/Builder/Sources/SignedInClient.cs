using System.Collections.Concurrent;
using System.Net;
using System.Net.Http.Headers;
using System.Text.Json;
using System.Text.RegularExpressions;

namespace ClusterPanel.Builder.Sources;

/// <summary>Answers a server that asks for a login: with the password, or with a token of the realm that a registry names.</summary>
internal sealed partial class SignedInClient(SourceClient client, Logins logins)
{
    private const int LongestAnswer = 1 << 20;

    // Without these, a registry silently answers with the image for amd64.
    private const string Accepted =
        "application/vnd.oci.image.index.v1+json, application/vnd.oci.image.manifest.v1+json, "
        + "application/vnd.docker.distribution.manifest.list.v2+json, application/vnd.docker.distribution.manifest.v2+json, */*";

    private readonly ConcurrentDictionary<Uri, AuthenticationHeaderValue> _answers = new();

    /// <summary>Requests a file from this byte on. If the realm refuses a token, this returns its response.</summary>
    public async Task<HttpResponseMessage> GetAsync(Uri address, long from, CancellationToken cancellationToken)
    {
        // A token is valid for one repository, until it expires.
        var repository = new Uri(address, "..");
        var response = await client.GetAsync(address, SetHeaders, cancellationToken);

        // The target of a redirect must not choose where the password goes.
        if (response.StatusCode != HttpStatusCode.Unauthorized || !SourceClient.IsSameServer(response.RequestMessage?.RequestUri, address))
        {
            return response;
        }

        var login = logins.For(address);
        if (
            response.Headers.WwwAuthenticate.FirstOrDefault(c => c.Scheme.Equals("Bearer", StringComparison.OrdinalIgnoreCase)) is
            { } bearer
        )
        {
            response.Dispose();
            var realm = Realm(address, bearer.Parameter ?? "");
            var granted = await client.GetAsync(realm, headers => headers.Authorization = login, cancellationToken);
            if (!granted.IsSuccessStatusCode)
            {
                return granted;
            }

            using (granted)
            {
                _answers[repository] = new("Bearer", await ReadTokenAsync(realm, granted.Content, cancellationToken));
            }
        }
        else if (login is null)
        {
            return response;
        }
        else
        {
            response.Dispose();
            _answers[repository] = login;
        }

        return await client.GetAsync(address, SetHeaders, cancellationToken);

        void SetHeaders(HttpRequestHeaders headers)
        {
            headers.Accept.ParseAdd(Accepted);
            headers.Authorization = _answers.GetValueOrDefault(repository);
            headers.Range = from > 0 ? new(from, null) : null;
        }
    }

    internal static Uri Realm(Uri registry, string challenge)
    {
        var values = ParameterPattern().Matches(challenge).ToLookup(m => m.Groups["key"].Value, m => m.Groups["value"].Value);
        if (
            !Uri.TryCreate(values["realm"].FirstOrDefault(), UriKind.Absolute, out var realm)
            || (realm.Scheme != Uri.UriSchemeHttps && realm.Scheme != registry.Scheme)
        )
        {
            throw new SourceException(BuilderMessages.RealmInsecure(registry.Authority), passes: false);
        }

        var query = values.Where(v => v.Key is "service" or "scope").Select(v => $"{v.Key}={Uri.EscapeDataString(v.First())}");
        return new UriBuilder(realm) { Query = string.Join('&', query.Prepend(realm.Query)).TrimStart('&') }.Uri;
    }

    private static async Task<string> ReadTokenAsync(Uri realm, HttpContent content, CancellationToken cancellationToken)
    {
        await content.LoadIntoBufferAsync(LongestAnswer, cancellationToken);
        try
        {
            var answer = JsonSerializer.Deserialize<Dictionary<string, object?>>(await content.ReadAsByteArrayAsync(cancellationToken));
            var token = $"{answer?.GetValueOrDefault("token") ?? answer?.GetValueOrDefault("access_token")}";
            return token.Length > 0 && token.All(c => c is > ' ' and <= '~') ? token : throw new JsonException();
        }
        catch (JsonException)
        {
            throw new SourceException(BuilderMessages.TokenInvalid(realm.Authority), passes: false);
        }
    }

    [GeneratedRegex("""\b(?<key>\w+)=(?:"(?<value>[^"]*)"|(?<value>[^,\s]*))""", RegexOptions.CultureInvariant)]
    private static partial Regex ParameterPattern();
}

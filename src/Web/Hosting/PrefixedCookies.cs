using Microsoft.Net.Http.Headers;

namespace ClusterPanel.Web.Hosting;

/// <summary>
/// Adds prefixes to the panel's cookies. Browsers accept such cookies only from the panel itself and over HTTPS (RFC 6265bis §4.1.3), so
/// another subdomain or an unencrypted page cannot replace them. Browsers reject them over plain HTTP, so cookies have no prefix on
/// loopback. All other code uses the names without prefixes.
/// </summary>
internal static class PrefixedCookies
{
    // For cookies that belong to one path: this prefix only requires HTTPS.
    private const string Secure = "__Secure-";
    private const string Host = "__Host-";

    // Set by the page's scripts, and no secrets.
    private static readonly string[] Preferences = ["theme", "language", "zone"];

    public static IApplicationBuilder UsePrefixedCookies(this IApplicationBuilder app) =>
        app.Use(
            (context, next) =>
            {
                if (context.Request.IsHttps)
                {
                    context.Request.Headers.Cookie = Received(context.Request.Headers.Cookie.ToString());
                    context.Response.OnStarting(() =>
                    {
                        var headers = context.Response.Headers;
                        headers.SetCookie = headers.SetCookie.Select(c => Sent(c ?? "")).ToArray();
                        return Task.CompletedTask;
                    });
                }

                return next(context);
            }
        );

    private static string Received(string cookies) =>
        string.Join(
            "; ",
            cookies.Split(';', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries).Select(Plain).OfType<string>()
        );

    private static string? Plain(string cookie) =>
        cookie.StartsWith(Host, StringComparison.Ordinal) ? cookie[Host.Length..]
        : cookie.StartsWith(Secure, StringComparison.Ordinal) ? cookie[Secure.Length..]
        : Preferences.Contains(cookie.Split('=')[0]) ? cookie
        : null;

    private static string Sent(string cookie) =>
        !SetCookieHeaderValue.TryParse(cookie, out var parsed) || !parsed.Secure ? cookie
        : parsed.Path == "/" && !parsed.Domain.HasValue ? Host + cookie
        : Secure + cookie;
}

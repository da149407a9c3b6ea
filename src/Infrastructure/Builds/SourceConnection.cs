using System.Net;
using System.Text.RegularExpressions;
using ClusterPanel.Builder.Sources;
using ClusterPanel.Core;
using ClusterPanel.Core.Builds;

namespace ClusterPanel.Infrastructure.Builds;

/// <summary>The stored sources in the form that the builder takes.</summary>
internal sealed partial class SourceConnection : IDisposable
{
    private const int MaxEntries = 100;
    private const int LongestEntry = 500;

    /// <exception cref="InvalidInputException">A setting is invalid. It may hold a password, so it is not quoted.</exception>
    public SourceConnection(PackageSources sources, PanelOptions options)
    {
        Require(sources.Mirrors, m => InputText.IsName(m, LongestEntry), "mirrors", BuildRunMessages.MirrorRules);
        Require(sources.NoProxy, ServerPattern().IsMatch, "noProxy", BuildRunMessages.ProxyExceptions);
        Require(
            sources.Credentials,
            c => ServerPattern().IsMatch(c.Server) && InputText.IsName(c.User, LongestEntry) && !c.User.Contains(':'),
            "credentials",
            BuildRunMessages.Logins
        );
        Mirrors = new(sources.Mirrors, "mirrors");

        // A rule that leads to a file would put any file of this server into a package.
        if (Mirrors.Folders.FirstOrDefault(f => !Directory.Exists(f)) is { } folder)
        {
            throw new InvalidInputException("mirrors", BuildRunMessages.MirrorFolderMissing(folder));
        }

        // The page shows this text again.
        if (sources.Authorities.Contains("PRIVATE KEY", StringComparison.Ordinal))
        {
            throw new InvalidInputException("authorities", BuildRunMessages.PrivateKeyAmongCertificates);
        }

        Logins = new(sources.Credentials);
        Client = new(
            options.LocalPackageServers,
            sources.Authorities.Length == 0 ? null : Authorities.Parse(sources.Authorities, "authorities"),
            sources.Proxy.Length == 0 ? null : ProxyOf(sources)
        );
    }

    public Mirrors Mirrors { get; }

    public Logins Logins { get; }

    public SourceClient Client { get; }

    public void Dispose() => Client.Dispose();

    private static WebProxy ProxyOf(PackageSources sources)
    {
        if (
            !InputText.IsName(sources.Proxy, LongestEntry)
            || !Uri.TryCreate(sources.Proxy, UriKind.Absolute, out var proxy)
            || proxy is not { Scheme: "http" or "https" or "socks5", Host: not "", UserInfo: "", PathAndQuery: "/", Fragment: "" }
        )
        {
            throw new InvalidInputException("proxy", BuildRunMessages.ProxyInvalid);
        }

        var user = sources.Credentials.LastOrDefault(c =>
            new[] { proxy.Host, $"{proxy.Host}:{proxy.Port}" }.Contains(c.Server, StringComparer.OrdinalIgnoreCase)
        );
        return new(proxy)
        {
            BypassList = [.. sources.NoProxy.Select(name => $@"[/.]{Regex.Escape(name.TrimStart('.'))}(:\d+)?$")],
            Credentials = user is null ? null : new NetworkCredential(user.User, user.Password),
        };
    }

    private static void Require<T>(IReadOnlyList<T> entries, Func<T, bool> isValid, string field, Message what)
    {
        if (entries.Count > MaxEntries || !entries.All(isValid))
        {
            throw new InvalidInputException(field, BuildRunMessages.EntriesInvalid(MaxEntries, what));
        }
    }

    [GeneratedRegex(@"^(?:[\w.-]{1,253}|\[[0-9a-fA-F:]{2,39}\])(?::\d{1,5})?\z", RegexOptions.ECMAScript)]
    private static partial Regex ServerPattern();
}

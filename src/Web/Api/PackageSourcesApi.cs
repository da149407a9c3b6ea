using ClusterPanel.Core;
using ClusterPanel.Core.Access;
using ClusterPanel.Core.Builds;
using static ClusterPanel.Web.Api.Contracts.BuildBody;

namespace ClusterPanel.Web.Api;

/// <summary>The sources from which builds download.</summary>
internal static class PackageSourcesApi
{
    /// <summary>Where builds download from.</summary>
    /// <param name="Mirrors">"china", or rules such as images=harbor.example.org/k8s. Required; an empty list means upstream.</param>
    /// <param name="Proxy">URL of a proxy. Default: that of the panel's environment.</param>
    /// <param name="NoProxy">Servers and domains that are reached without this proxy.</param>
    /// <param name="Authorities">More CAs to trust, in PEM.</param>
    /// <param name="Credentials">For registries, file servers and the proxy.</param>
    internal sealed record Sources(
        IReadOnlyList<string?>? Mirrors,
        string? Proxy,
        IReadOnlyList<string?>? NoProxy,
        string? Authorities,
        IReadOnlyList<ServerUser?>? Credentials
    );

    /// <summary>A user of a server.</summary>
    /// <param name="Server">Its name, with the port unless that is the usual one.</param>
    /// <param name="User">The user name.</param>
    /// <param name="Password">Always null in a response. In a request, null keeps the stored one.</param>
    internal sealed record ServerUser(string? Server, string? User, string? Password);

    /// <summary>What a source has answered.</summary>
    /// <param name="Purpose">What builds need it for.</param>
    /// <param name="Upstream">Upstream's server.</param>
    /// <param name="Source">The server or folder that was asked for it.</param>
    /// <param name="Responds">True also if it only lacks the sample.</param>
    /// <param name="Problem">Why the sample did not arrive, or null.</param>
    internal sealed record SourceAnswer(string Purpose, string Upstream, string Source, bool Responds, string? Problem);

    public static void Map(RouteGroupBuilder group)
    {
        group.MapGet("", ReadAsync).WithMetadata(new NeedsRole(Role.Operator)).WithSummary("Get the sources of builds, without passwords");
        group.MapPut("", SaveAsync).WithMetadata(new NeedsRole(Role.Administrator)).WithSummary("Replace the sources of builds");
        group.MapPost("/test", TestAsync).WithMetadata(new NeedsRole(Role.Administrator)).WithSummary("Test sources; stores nothing");

        // No GET, because clients that only read must not make the panel contact anybody.
        group.MapPost("/versions", VersionsAsync).WithSummary("Ask the sources for the newest patch of each supported minor version");
    }

    private static async Task<Sources> ReadAsync(PackageSourceService service, CancellationToken cancellationToken)
    {
        var sources = await service.ReadAsync(cancellationToken);
        return new(
            sources.Mirrors,
            sources.Proxy,
            sources.NoProxy,
            sources.Authorities,
            [.. sources.Credentials.Select(c => new ServerUser(c.Server, c.User, null))]
        );
    }

    private static async Task<Sources> SaveAsync(Sources body, PackageSourceService service, CancellationToken cancellationToken)
    {
        await service.SaveAsync(Of(body), cancellationToken);
        return await ReadAsync(service, cancellationToken);
    }

    private static async Task<IReadOnlyList<SourceAnswer>> TestAsync(
        Sources body,
        PackageSourceService service,
        CancellationToken cancellationToken
    ) =>
        [
            .. (await service.TestAsync(Of(body), cancellationToken)).Select(t => new SourceAnswer(
                t.Purpose.English,
                t.Upstream,
                t.Source,
                t.Responds,
                t.Problem?.English
            )),
        ];

    private static async Task<IReadOnlyList<string>> VersionsAsync(PackageSourceService service, CancellationToken cancellationToken) =>
        [.. (await service.LookUpAsync(cancellationToken)).Select(v => v.ToString())];

    private static PackageSources Of(Sources body) =>
        new()
        {
            Mirrors = Texts(body.Mirrors ?? throw new InvalidInputException("mirrors", ApiMessages.MirrorsMissing)),
            Proxy = body.Proxy ?? "",
            NoProxy = Texts(body.NoProxy),
            Authorities = body.Authorities ?? "",
            Credentials = [.. (body.Credentials ?? []).Select(c => new SourceCredential(c?.Server ?? "", c?.User ?? "", c?.Password))],
        };
}

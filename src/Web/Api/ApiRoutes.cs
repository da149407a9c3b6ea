using ClusterPanel.Core.Access;
using ClusterPanel.Web.Api.Changes;
using Microsoft.AspNetCore.Mvc;

namespace ClusterPanel.Web.Api;

/// <summary><c>/api/v1</c>: everything the browser can do. Clients authenticate with a token; cookies are ignored here.</summary>
internal static class ApiRoutes
{
    /// <summary>Prefix of all paths.</summary>
    public const string Root = "/api/v1";

    /// <summary>Where Prometheus expects metrics. Tokens and errors are those of the API.</summary>
    public const string Metrics = "/metrics";

    /// <summary>Maximum size of a request's body.</summary>
    public const int MaxBody = 1024 * 1024;

    public static bool IsApi(HttpContext context) =>
        context.Request.Path.StartsWithSegments("/api", StringComparison.OrdinalIgnoreCase)
        || context.Request.Path.StartsWithSegments(Metrics, StringComparison.OrdinalIgnoreCase);

    public static void MapApi(this IEndpointRouteBuilder endpoints)
    {
        var api = endpoints.MapGroup(Root).WithMetadata(new RequestSizeLimitAttribute(MaxBody)).AddEndpointFilter(NeedsRole.AskAsync);
        SetupApi.Map(api);
        VersionApi.Map(api);
        HostsApi.Map(api.MapGroup("/hosts").WithTags("Hosts"));
        CredentialsApi.Map(api.MapGroup("/credentials").WithTags("Credentials"));
        PackagesApi.Map(api.MapGroup("/packages").WithTags("Packages"));
        IncomingPackagesApi.Map(api.MapGroup("/packages/incoming").WithTags("Packages"));
        BuildsApi.Map(api.MapGroup("/packages/builds").WithTags("Packages"));
        PackageSourcesApi.Map(api.MapGroup("/packages/sources").WithTags("Packages"));
        ImagesApi.Map(api.MapGroup("").WithTags("Images"));
        var clusters = api.MapGroup("/clusters").WithTags("Clusters");
        ClustersApi.Map(clusters);
        ClusterStateApi.Map(clusters);
        KubeconfigsApi.Map(clusters);
        GrantsApi.Map(clusters);
        DailyTestApi.Map(clusters);
        var cluster = api.MapGroup("/clusters/{id:guid}").WithTags("Nodes");
        NodesApi.Map(cluster);
        foreach (var change in typeof(ChangeApi).Assembly.GetTypes().Where(t => t.IsSubclassOf(typeof(ChangeApi)) && !t.IsAbstract))
        {
            ((ChangeApi)Activator.CreateInstance(change)!).Map(cluster);
        }

        DiagnosisApi.Map(api.MapGroup("/clusters/{id:guid}").WithTags("Diagnosis"));
        DeploymentsApi.Map(api.MapGroup("/deployments").WithTags("Deployments"));
        NotificationsApi.Map(api);
        BackupsApi.Map(api);
        AppliesApi.Map(api);
        AdoptionsApi.Map(api.MapGroup("/adoptions").WithTags("Clusters").WithMetadata(new NeedsRole(Role.Administrator)));
        AccountsApi.Map(api.MapGroup("/accounts").WithTags("Accounts").WithMetadata(new NeedsRole(Role.Administrator)));
        TokensApi.Map(api.MapGroup("/tokens").WithTags("Tokens"));
        AuditApi.Map(api.MapGroup("/audit").WithTags("Audit log").WithMetadata(new NeedsRole(Role.Administrator)));
    }
}

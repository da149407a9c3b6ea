using ClusterPanel.Core;
using ClusterPanel.Core.Access;
using ClusterPanel.Web.Api;

namespace ClusterPanel.Web.Endpoints;

/// <summary>The links on a package's card. They deliver what the API does.</summary>
internal static class PackageDownload
{
    public static void MapPackageDownload(this IEndpointRouteBuilder endpoints)
    {
        var package = endpoints.MapGroup("/packages/{id:guid}").ExcludeFromDescription().AddEndpointFilter(ExplainAsync);
        package.MapGet("/file", PackagesApi.FileAsync);
        package.MapGet("/manifest.json", PackagesApi.ManifestAsync);
    }

    private static async ValueTask<object?> ExplainAsync(EndpointFilterInvocationContext context, EndpointFilterDelegate next)
    {
        try
        {
            return await next(context);
        }
        catch (Exception e) when (e is KeyNotFoundException or RefusedException)
        {
            return Results.Text(
                e.Reason.ToString(),
                statusCode: e is AccessDeniedException ? StatusCodes.Status403Forbidden : StatusCodes.Status404NotFound
            );
        }
    }
}

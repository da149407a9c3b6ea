using ClusterPanel.Core.ClusterFiles;
using ClusterPanel.Web.Api;

namespace ClusterPanel.Web.Endpoints;

/// <summary>A cluster's file for browsers, and the schema for editors, which cannot sign in.</summary>
internal static class ClusterFileDownload
{
    public static void MapClusterFileDownload(this IEndpointRouteBuilder endpoints)
    {
        endpoints.MapGet("/clusters/{id:guid}/file", AppliesApi.ExportAsync);
        endpoints.MapGet("/cluster.schema.json", () => Results.Text(ClusterFile.Schema, "application/schema+json")).AllowAnonymous();
    }
}

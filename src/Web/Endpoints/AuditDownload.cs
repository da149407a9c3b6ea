using ClusterPanel.Core;
using ClusterPanel.Core.Access;
using ClusterPanel.Web.Api;
using ClusterPanel.Web.Languages;

namespace ClusterPanel.Web.Endpoints;

/// <summary><c>GET /audit.csv?q=…</c> and <c>GET /audit.jsonl?q=…</c>: the audit log as a file, for its page.</summary>
internal static class AuditDownload
{
    public static void MapAuditDownload(this IEndpointRouteBuilder endpoints)
    {
        Map("/audit.csv", AuditExport.Csv);
        Map("/audit.jsonl", AuditExport.JsonLines);

        void Map(string path, AuditExport export) =>
            endpoints.MapGet(path, (string? q, string? from, string? to, AuditService audit, HttpContext context) =>
                AnswerAsync(context, export.WriteAsync(context, audit, q, Reader.StartOfDay(from), Reader.StartOfDay(to, daysLater: 1)))
            );
    }

    private static async Task AnswerAsync(HttpContext context, Task writing)
    {
        try
        {
            await writing;
        }
        catch (AccessDeniedException e) when (!context.Response.HasStarted)
        {
            await Results.Text(e.Reason.ToString(), statusCode: StatusCodes.Status403Forbidden).ExecuteAsync(context);
        }
        catch (InvalidInputException e) when (!context.Response.HasStarted)
        {
            await Results.Text(e.Reason.ToString(), statusCode: StatusCodes.Status400BadRequest).ExecuteAsync(context);
        }
    }
}

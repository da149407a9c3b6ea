using ClusterPanel.Core.Access;

namespace ClusterPanel.Web.Api;

/// <summary>The audit log.</summary>
internal static class AuditApi
{
    public static void Map(RouteGroupBuilder group)
    {
        group
            .MapGet("", ReadAsync)
            .WithSummary("List entries, newest first; to get older ones, send the last entry's number as \"before\"");
        group
            .MapGet("/export.csv", (string? search, AuditService audit, HttpContext context) =>
                AuditExport.Csv.WriteAsync(context, audit, search)
            )
            .WithSummary("Export all entries as CSV, newest first")
            .Produces<string>(StatusCodes.Status200OK, AuditExport.Csv.ContentType);
        group
            .MapGet("/export.jsonl", (string? search, AuditService audit, HttpContext context) =>
                AuditExport.JsonLines.WriteAsync(context, audit, search)
            )
            .WithSummary("Export all entries as JSON lines, newest first")
            .Produces<string>(StatusCodes.Status200OK, AuditExport.JsonLines.ContentType);
    }

    private static async Task<IReadOnlyList<Contracts.AuditEntry>> ReadAsync(
        long? before,
        int? take,
        string? search,
        AuditService audit,
        CancellationToken stop
    ) => [.. (await audit.ReadAsync(new AuditQuery(take ?? 100, before, search), stop)).Select(Contracts.ContractMapping.ToContract)];
}

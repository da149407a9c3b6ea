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
            .MapGet("/export.csv", AuditExport.Csv.WriteAsync)
            .WithSummary("Export all entries as CSV, newest first")
            .Produces<string>(StatusCodes.Status200OK, AuditExport.Csv.ContentType);
        group
            .MapGet("/export.jsonl", AuditExport.JsonLines.WriteAsync)
            .WithSummary("Export all entries as JSON lines, newest first")
            .Produces<string>(StatusCodes.Status200OK, AuditExport.JsonLines.ContentType);
    }

    private static async Task<IReadOnlyList<Contracts.AuditEntry>> ReadAsync(
        long? before,
        int? take,
        string? search,
        DateTimeOffset? since,
        DateTimeOffset? until,
        AuditService audit,
        CancellationToken cancellationToken
    ) =>
        [
            .. (await audit.ReadAsync(new AuditQuery(take ?? 100, before, search, since, until), cancellationToken)).Select(
                Contracts.ContractMapping.ToContract
            ),
        ];
}

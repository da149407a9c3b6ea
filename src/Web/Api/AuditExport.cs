using System.Globalization;
using System.Text;
using System.Text.Json;
using ClusterPanel.Core.Access;

namespace ClusterPanel.Web.Api;

/// <summary>The audit log as a file, newest entries first. It is read and sent in parts, so its length has no limit.</summary>
internal sealed class AuditExport
{
    private readonly string _ending;
    private readonly string? _heading;
    private readonly Func<AuditEntry, string> _line;

    private AuditExport(string contentType, string ending, string newLine, string? heading, Func<AuditEntry, string> line) =>
        (ContentType, NewLine, _ending, _heading, _line) = (contentType, newLine, ending, heading, line);

    /// <summary>Comma-separated values (RFC 4180).</summary>
    public static AuditExport Csv { get; } =
        new("text/csv", "csv", "\r\n", "number,at,user,token,from,action,target,before,after,result", CsvLine);

    /// <summary>A format with one entry in each line, with the same fields as in the API.</summary>
    public static AuditExport JsonLines { get; } =
        new("application/jsonl", "jsonl", "\n", null, e =>
            JsonSerializer.Serialize(Contracts.ContractMapping.ToContract(e), JsonSerializerOptions.Web)
        );

    public string ContentType { get; }

    private string NewLine { get; }

    /// <summary>Sends the log as the response. Throws errors of the request before it sends anything.</summary>
    /// <exception cref="Core.InvalidInputException">The search is invalid.</exception>
    /// <exception cref="Core.Access.AccessDeniedException">The caller is not an administrator.</exception>
    public async Task WriteAsync(HttpContext context, AuditService audit, string? search, DateTimeOffset? since, DateTimeOffset? until)
    {
        var (cancellationToken, response) = (context.RequestAborted, context.Response);
        var query = new AuditQuery(AuditService.MaxAtOnce, null, search, since, until);
        var part = await audit.ReadAsync(query, cancellationToken);
        (response.ContentType, response.Headers.CacheControl, response.Headers.ContentDisposition) = (
            $"{ContentType}; charset=utf-8",
            "no-store",
            $"attachment; filename=\"audit.{_ending}\""
        );
        await using var writer = new StreamWriter(response.Body, new UTF8Encoding(false)) { NewLine = NewLine };
        if (_heading is not null)
        {
            await writer.WriteLineAsync(_heading.AsMemory(), cancellationToken);
        }

        while (part.Count > 0)
        {
            foreach (var entry in part)
            {
                await writer.WriteLineAsync(_line(entry).AsMemory(), cancellationToken);
            }

            part = await audit.ReadAsync(query with { Before = part[^1].Number }, cancellationToken);
        }
    }

    private static string CsvLine(AuditEntry entry) =>
        CsvText.Line(
            entry.Number.ToString(CultureInfo.InvariantCulture),
            entry.At.UtcDateTime.ToString("yyyy-MM-ddTHH:mm:ssZ", CultureInfo.InvariantCulture),
            entry.User,
            entry.Token,
            entry.From,
            entry.Action,
            entry.Target,
            entry.Before,
            entry.After,
            entry.Result
        );
}

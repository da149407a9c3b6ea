using System.Globalization;
using System.Text;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Web.Api;

namespace ClusterPanel.Web.Endpoints;

/// <summary><c>GET /hosts.csv</c>: the hosts that match the filters of the hosts page, as a file.</summary>
internal static class HostsDownload
{
    private const string Heading =
        "name,address,port,user,credential,state,cluster,labels,hostname,operating system,kernel,architecture,cpus,memory MiB,host key,"
        + "last refresh,last error";

    public static void MapHostsDownload(this IEndpointRouteBuilder endpoints) => endpoints.MapGet("/hosts.csv", ReadAsync);

    private static async Task<IResult> ReadAsync(
        string? q,
        string? state,
        string? cluster,
        string? credential,
        string? label,
        HostService hosts,
        CredentialService credentials,
        ClusterService clusters,
        HttpContext context
    )
    {
        var cancellationToken = context.RequestAborted;
        var rows = HostRow.Of(
            await hosts.ListAsync(cancellationToken),
            await credentials.ListAsync(cancellationToken),
            await clusters.ListAsync(cancellationToken)
        );
        var text = new StringBuilder(Heading).Append("\r\n");
        foreach (var row in rows.Where(new HostFilter(q, state, cluster, credential, label).Matches))
        {
            text.Append(Line(row)).Append("\r\n");
        }

        context.Response.Headers.CacheControl = "no-store";
        return Results.File(Encoding.UTF8.GetBytes(text.ToString()), "text/csv; charset=utf-8", "hosts.csv");
    }

    private static string Line(HostRow row)
    {
        var (host, facts) = (row.Host, row.Host.Facts);
        return CsvText.Line(
            host.Name,
            host.Address,
            host.Port.ToString(CultureInfo.InvariantCulture),
            row.User,
            row.Credential?.Name,
            host.Condition.ToString(),
            row.Cluster?.Name,
            host.Labels,
            facts?.HostName,
            facts?.OperatingSystem,
            facts?.Kernel,
            facts?.Architecture,
            facts?.Cpus.ToString(CultureInfo.InvariantCulture),
            facts?.MemoryMiB.ToString(CultureInfo.InvariantCulture),
            host.TrustedKey?.ToString(),
            host.FactsAt?.UtcDateTime.ToString("yyyy-MM-ddTHH:mm:ssZ", CultureInfo.InvariantCulture),
            host.LastError?.English
        );
    }
}

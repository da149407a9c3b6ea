using ClusterPanel.Core;
using ClusterPanel.Core.Access;
using ClusterPanel.Core.Changes;
using ClusterPanel.Web.Api;

namespace ClusterPanel.Web.Endpoints;

/// <summary>The file of a backup, for the browser.</summary>
internal static class BackupDownload
{
    public static void MapBackupDownload(this IEndpointRouteBuilder endpoints) => endpoints.MapGet("/backups/{id:guid}/file", ReadAsync);

    private static async Task<IResult> ReadAsync(Guid id, BackupService backups, HttpResponse response, CancellationToken cancellationToken)
    {
        try
        {
            return await BackupsApi.FileAsync(id, backups, response, cancellationToken);
        }
        catch (AccessDeniedException e)
        {
            return Results.Text(e.Reason.ToString(), statusCode: StatusCodes.Status403Forbidden);
        }
        catch (NotFoundException)
        {
            return Results.NotFound();
        }
        catch (ConflictException e)
        {
            return Results.Text(e.Reason.ToString(), statusCode: StatusCodes.Status409Conflict);
        }
    }
}

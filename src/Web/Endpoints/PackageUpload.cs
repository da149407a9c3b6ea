using System.Globalization;
using ClusterPanel.Core;
using ClusterPanel.Core.Access;
using ClusterPanel.Core.Packages;
using ClusterPanel.Web.Api;
using Microsoft.AspNetCore.Antiforgery;
using Microsoft.AspNetCore.Mvc;

namespace ClusterPanel.Web.Endpoints;

/// <summary>
/// <c>PUT /packages/incoming/{id}</c>: a part of a package that a page uploads. The page's script sends its anti-forgery token. Programs
/// use the API instead.
/// </summary>
internal static class PackageUpload
{
    public static void MapPackageUpload(this IEndpointRouteBuilder endpoints) =>
        endpoints.MapPut("/packages/incoming/{id:guid}", PutAsync).WithMetadata(new DisableRequestSizeLimitAttribute());

    private static async Task<IResult> PutAsync(Guid id, HttpContext context, IncomingPackageService incoming, IAntiforgery antiforgery)
    {
        try
        {
            await antiforgery.ValidateRequestAsync(context);
            return Results.Text(
                (await IncomingPackagesApi.ReceiveAsync(id, context, incoming)).Received.ToString(CultureInfo.InvariantCulture)
            );
        }
        catch (AntiforgeryValidationException)
        {
            return Results.Text(
                T("Another user has signed in since this page was opened. Reload it and choose the file again. The received part is kept."),
                statusCode: StatusCodes.Status400BadRequest
            );
        }
        catch (AccessDeniedException e)
        {
            return Results.Text(e.Reason.ToString(), statusCode: StatusCodes.Status403Forbidden);
        }
        catch (InvalidInputException e)
        {
            return Results.Text(e.Reason.ToString(), statusCode: StatusCodes.Status400BadRequest);
        }
        catch (KeyNotFoundException e)
        {
            return Results.Text(e.Reason.ToString(), statusCode: StatusCodes.Status404NotFound);
        }
        catch (ConflictException e)
        {
            return Results.Text(e.Reason.ToString(), statusCode: StatusCodes.Status409Conflict);
        }
    }
}

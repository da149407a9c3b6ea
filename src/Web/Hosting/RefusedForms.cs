using Microsoft.AspNetCore.Antiforgery;

namespace ClusterPanel.Web.Hosting;

/// <summary>
/// Explains why a form without a valid anti-forgery token was rejected, because the framework's response is an empty page.
/// </summary>
internal static class RefusedForms
{
    public static IApplicationBuilder UseRefusedForms(this IApplicationBuilder app) =>
        app.Use(
            async (context, next) =>
            {
                await next(context);
                if (
                    context.Response is { HasStarted: false, StatusCode: StatusCodes.Status400BadRequest }
                    && context.Features.Get<IAntiforgeryValidationFeature>() is { IsValid: false }
                )
                {
                    await Results
                        .Text(
                            T(
                                "The panel rejected this form: another site sent it, or another user has signed in since it was opened. "
                                    + "Reload the page and send the form again."
                            ),
                            statusCode: StatusCodes.Status400BadRequest
                        )
                        .ExecuteAsync(context);
                }
            }
        );
}

using System.Security.Cryptography;
using System.Text;
using ClusterPanel.Core;
using ClusterPanel.Core.Access;
using Microsoft.AspNetCore.Identity;
using Microsoft.Extensions.Options;

namespace ClusterPanel.Web.Api;

/// <summary>
/// <c>Idempotency-Key</c> on POST: if a client lost the response and sends the request again with the same key, the panel does not repeat
/// it and returns the first response.
/// </summary>
internal static class Idempotency
{
    private const string Header = "Idempotency-Key";
    private const int MaxKeyLength = 128;

    /// <summary>Handles the header. It must run after the authentication.</summary>
    public static IApplicationBuilder UseIdempotency(this IApplicationBuilder app) =>
        app.Use(
            async (context, next) =>
            {
                if (
                    !HttpMethods.IsPost(context.Request.Method)
                    || !context.Request.Headers.TryGetValue(Header, out var keys)
                    || UserId(context) is not { } user
                )
                {
                    await next(context);
                    return;
                }

                if (keys is not [{ Length: > 0 and <= MaxKeyLength } key] || key.Any(c => c is < '!' or > '~'))
                {
                    throw new InvalidInputException(Header, ApiMessages.IdempotencyKeyInvalid(Header, MaxKeyLength));
                }

                // Also before a stored response is returned, because the caller may have lost the role.
                await NeedsRole.AskAsync(context);
                var requests = context.RequestServices.GetRequiredService<IRepeatedRequests>();
                var hash = await HashAsync(context.Request);
                if (await requests.BeginAsync(user, key, hash, context.RequestAborted) is { } stored)
                {
                    await RepeatAsync(context.Response, stored, hash);
                    return;
                }

                await RunAsync(context, next, requests, user, key, hash);
            }
        );

    private static async Task RunAsync(
        HttpContext context,
        RequestDelegate next,
        IRepeatedRequests requests,
        string user,
        string key,
        string hash
    )
    {
        var original = context.Response.Body;
        using var body = new MemoryStream();
        context.Response.Body = body;
        var connection = context.RequestAborted;

        // A started request completes and its response is stored, even if the client disconnects. Repeating it then returns that response.
        context.RequestAborted = CancellationToken.None;
        try
        {
            await next(context);
        }
        catch (Exception e)
            when (e is InvalidInputException or ConflictException or AccessDeniedException or RefusedException or BadHttpRequestException)
        {
            // The request was rejected, so nothing was done. After other errors this is unknown, and the key stays in use.
            await requests.ForgetAsync(user, key, CancellationToken.None);
            throw;
        }
        finally
        {
            context.Response.Body = original;
            context.RequestAborted = connection;
        }

        var response = new RepeatedRequest(
            hash,
            context.Response.StatusCode,
            context.Response.ContentType,
            context.Response.Headers.Location,
            body.ToArray()
        );
        await (
            response.Status < StatusCodes.Status400BadRequest
                ? requests.EndAsync(user, key, response, CancellationToken.None)
                : requests.ForgetAsync(user, key, CancellationToken.None)
        );
        await original.WriteAsync(response.Body, context.RequestAborted);
    }

    private static async Task RepeatAsync(HttpResponse response, RepeatedRequest stored, string hash)
    {
        if (stored.RequestHash != hash)
        {
            throw new InvalidInputException(Header, ApiMessages.IdempotencyKeyReused);
        }

        if (stored.Status is not { } status)
        {
            throw new ConflictException(ApiMessages.IdempotencyKeyBusy);
        }

        (response.StatusCode, response.ContentType) = (status, stored.ContentType);
        if (stored.Location is not null)
        {
            response.Headers.Location = stored.Location;
        }

        await response.Body.WriteAsync(stored.Body);
    }

    private static async Task<string> HashAsync(HttpRequest request)
    {
        request.EnableBuffering(ApiRoutes.MaxBody);
        using var sha = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        sha.AppendData(Encoding.UTF8.GetBytes($"{request.Path}{request.QueryString}\n"));
        var buffer = new byte[16 * 1024];
        int read;
        while ((read = await request.Body.ReadAsync(buffer)) > 0)
        {
            sha.AppendData(buffer, 0, read);
        }

        request.Body.Position = 0;
        return Convert.ToHexStringLower(sha.GetHashAndReset());
    }

    private static string? UserId(HttpContext context) =>
        context
            .User.FindFirst(context.RequestServices.GetRequiredService<IOptions<IdentityOptions>>().Value.ClaimsIdentity.UserIdClaimType)
            ?.Value;
}

using System.Text.Json;
using ClusterPanel.Core;
using ClusterPanel.Core.Access;
using ClusterPanel.Core.Hosts;
using Microsoft.AspNetCore.Mvc;

namespace ClusterPanel.Web.Api;

/// <summary>Error responses of the API: problem details (RFC 9457) that name the fields.</summary>
internal static class ApiProblems
{
    // Unlike the API's own options, these escape < and >, because the responses contain user input.
    private static readonly JsonSerializerOptions Escaping = new(JsonSerializerDefaults.Web);

    /// <summary>Converts exceptions of services and empty error responses to problem details, for the API's paths only.</summary>
    public static IApplicationBuilder UseApiProblems(this IApplicationBuilder app) =>
        app.Use(
            async (context, next) =>
            {
                if (UnreadableRequest.HasOtherEncoding(context.Request))
                {
                    await WriteAsync(context, Plain(StatusCodes.Status415UnsupportedMediaType, ApiMessages.NotUtf8));
                    return;
                }

                try
                {
                    await next(context);
                }
                catch (Exception e) when (!context.Response.HasStarted && Of(e) is { } problem)
                {
                    await WriteAsync(context, problem);
                    return;
                }

                var response = context.Response;
                if (!response.HasStarted && response.StatusCode >= StatusCodes.Status400BadRequest && response.ContentType is null)
                {
                    await WriteAsync(context, Plain(response.StatusCode));
                }
            }
        );

    private static ProblemDetails? Of(Exception e) =>
        e switch
        {
            InvalidInputException invalid => Fields(invalid.Errors),
            AccessDeniedException denied => Plain(
                denied.Known ? StatusCodes.Status403Forbidden : StatusCodes.Status401Unauthorized,
                denied.Reason
            ),
            TooManyTriesException => Plain(StatusCodes.Status429TooManyRequests, e.Reason),
            ConflictException conflict => Conflict(conflict),
            KeyNotFoundException => Plain(StatusCodes.Status404NotFound, e.Reason),
            HostException => Plain(StatusCodes.Status503ServiceUnavailable, e.Reason),
            BadHttpRequestException bad => UnreadableRequest.Field(bad) is { } field ? Fields([field]) : Plain(bad.StatusCode),
            _ => null,
        };

    private static ProblemDetails Conflict(ConflictException conflict)
    {
        var problem = Plain(StatusCodes.Status409Conflict, conflict.Reason);
        if (conflict.Risks.Count > 0)
        {
            problem.Extensions["risks"] = conflict.Risks.Select(r => new Contracts.RiskAnswer(r.Name, r.What.English)).ToList();
        }

        return problem;
    }

    private static ProblemDetails Fields(IReadOnlyList<FieldError> errors) =>
        new()
        {
            Status = StatusCodes.Status400BadRequest,
            Title = ApiMessages.FieldInvalid.English,
            Detail = Message.Join(" ", errors.Select(f => f.Message)).English,
            Extensions =
            {
                ["code"] = ApiMessages.FieldInvalid.Code,
                ["errors"] = ByField(errors, m => m.English),
                ["errorCodes"] = ByField(errors, m => m.Code ?? ApiMessages.FieldInvalid.Code),
            },
        };

    private static Dictionary<string, string?[]> ByField(IReadOnlyList<FieldError> errors, Func<Message, string?> text) =>
        errors.GroupBy(f => f.Field).ToDictionary(g => g.Key, g => g.Select(f => text(f.Message)).ToArray());

    private static ProblemDetails Plain(int status, Message? detail = null) =>
        new()
        {
            Status = status,
            Title = Title(status).English,
            Detail = detail?.English,
            Extensions = { ["code"] = detail?.Code ?? Title(status).Code },
        };

    private static Message Title(int status) =>
        status switch
        {
            StatusCodes.Status400BadRequest => ApiMessages.RequestInvalid,
            StatusCodes.Status401Unauthorized => ApiMessages.TokenMissing,
            StatusCodes.Status403Forbidden => ApiMessages.Forbidden,
            StatusCodes.Status404NotFound => ApiMessages.NotFound,
            StatusCodes.Status405MethodNotAllowed => ApiMessages.MethodNotAllowed,
            StatusCodes.Status409Conflict => ApiMessages.Conflict,
            StatusCodes.Status413PayloadTooLarge => ApiMessages.BodyTooLarge(ApiRoutes.MaxBody),
            StatusCodes.Status415UnsupportedMediaType => ApiMessages.NotJson,
            StatusCodes.Status429TooManyRequests => ApiMessages.TooManyAttempts,
            StatusCodes.Status503ServiceUnavailable => ApiMessages.HostUnreachable,
            _ => ApiMessages.RequestFailed,
        };

    private static Task WriteAsync(HttpContext context, ProblemDetails problem)
    {
        context.Response.StatusCode = problem.Status!.Value;
        return context.Response.WriteAsJsonAsync(problem, Escaping, "application/problem+json", context.RequestAborted);
    }
}

using System.Collections.Concurrent;
using System.Net;
using System.Text.Json;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace ClusterPanel.Tests.Fakes;

/// <summary>Receives webhooks on loopback.</summary>
public sealed class WebhookReceiver(WebApplication app) : IAsyncDisposable
{
    /// <summary>The secret part of its URL.</summary>
    public const string Token = "token-of-the-receiver";

    public ConcurrentQueue<WebhookPost> Posts { get; } = new();

    /// <summary>Responds after a request was recorded. By default with an empty 200.</summary>
    public RequestDelegate Answer { get; set; } = Says(200);

    /// <summary>The value for the setting Panel:LocalPackageServers.</summary>
    public string Name => new Uri(Url).Authority;

    public string Url => $"{app.Urls.Single()}/hook?key={Token}";

    public static RequestDelegate Hangs => context => Task.Delay(Timeout.Infinite, context.RequestAborted);

    public static RequestDelegate Dies =>
        context =>
        {
            context.Abort();
            return Task.CompletedTask;
        };

    public static RequestDelegate Says(int status, string body = "", string? retryAfter = null) =>
        context =>
        {
            context.Response.StatusCode = status;
            context.Response.Headers.RetryAfter = retryAfter;
            return context.Response.WriteAsync(body);
        };

    public static async Task<WebhookReceiver> StartAsync(CancellationToken cancellationToken)
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.ConfigureKestrel(k => k.Listen(IPAddress.Loopback, 0));
        var app = builder.Build();
        var receiver = new WebhookReceiver(app);
        app.Run(receiver.ReceiveAsync);
        await app.StartAsync(cancellationToken);
        return receiver;
    }

    public async ValueTask DisposeAsync()
    {
        await app.StopAsync(new CancellationToken(canceled: true));
        await app.DisposeAsync();
    }

    private async Task ReceiveAsync(HttpContext context)
    {
        var (request, answer) = (context.Request, Answer);
        using var body = new StreamReader(request.Body);
        Posts.Enqueue(
            new($"{request.QueryString}", request.Headers.ToDictionary(h => h.Key, h => $"{h.Value}"), await body.ReadToEndAsync())
        );
        await answer(context);
    }
}

public sealed record WebhookPost(string Query, IReadOnlyDictionary<string, string> Headers, string Body)
{
    public JsonElement Json => JsonSerializer.Deserialize<JsonElement>(Body);

    public string Type => Text("type");

    /// <summary>The value at a path such as <c>data.title</c>.</summary>
    public string Text(string path) => path.Split('.').Aggregate(Json, (json, name) => json.GetProperty(name)).ToString();
}

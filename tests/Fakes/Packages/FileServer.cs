using System.Collections.Concurrent;
using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace ClusterPanel.Tests.Fakes;

/// <summary>A file server on loopback, or on the lab's own network, with ranges and entity tags. Its connections can be cut.</summary>
public sealed class FileServer : IAsyncDisposable
{
    private readonly WebApplication _app;

    private FileServer(WebApplication app) => _app = app;

    /// <summary>Its files, by path.</summary>
    public ConcurrentDictionary<string, byte[]> Files { get; } = new();

    /// <summary>Paths that redirect elsewhere.</summary>
    public ConcurrentDictionary<string, string> Redirects { get; } = new();

    /// <summary>After how many bytes each of the next responses is cut. Later responses are complete.</summary>
    public ConcurrentQueue<int> Cuts { get; } = new();

    /// <summary>True if the connection stalls after those bytes, until the client gives up.</summary>
    public bool StandsStill { get; set; }

    /// <summary>A path for which the server sends headers and then nothing.</summary>
    public string? StalledPath { get; set; }

    /// <summary>False for a server without support for ranges.</summary>
    public bool HasRanges { get; set; } = true;

    /// <summary>Path, Range and Authorization of each request.</summary>
    public ConcurrentQueue<string> Requests { get; } = new();

    public Uri Root { get; private set; } = default!;

    /// <summary>The value for the setting Panel:LocalPackageServers.</summary>
    public string Name => Root.Authority;

    public static async Task<FileServer> StartAsync(
        CancellationToken cancellationToken,
        X509Certificate2? certificate = null,
        IPAddress? address = null
    )
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder
            .WebHost.UseKestrelHttpsConfiguration()
            .ConfigureKestrel(k => k.Listen(address ?? IPAddress.Loopback, 0, l =>
                {
                    if (certificate is not null)
                    {
                        l.UseHttps(certificate);
                    }
                }));
        var app = builder.Build();
        var server = new FileServer(app);
        app.Run(server.AnswerAsync);
        await app.StartAsync(cancellationToken);
        server.Root = new Uri(app.Services.GetRequiredService<IServer>().Features.Get<IServerAddressesFeature>()!.Addresses.Single());
        return server;
    }

    public async ValueTask DisposeAsync()
    {
        using var now = new CancellationTokenSource();
        await now.CancelAsync();
        await _app.StopAsync(now.Token);
        await _app.DisposeAsync();
    }

    private async Task AnswerAsync(HttpContext context)
    {
        var (request, response, path) = (context.Request, context.Response, context.Request.Path.Value!);
        Requests.Enqueue($"{path} {request.Headers.Range} {request.Headers.Authorization}".Trim());
        if (Redirects.TryGetValue(path, out var elsewhere))
        {
            response.Redirect(elsewhere);
            return;
        }

        if (!Files.TryGetValue(path, out var file))
        {
            response.StatusCode = StatusCodes.Status404NotFound;
            return;
        }

        var tag = $"\"{Convert.ToHexStringLower(SHA256.HashData(file))[..16]}\"";
        response.Headers.ETag = tag;
        var from = 0;
        if (
            HasRanges
            && request.GetTypedHeaders().Range?.Ranges.Single().From is { } start
            && (request.Headers.IfRange.Count == 0 || request.Headers.IfRange == tag)
        )
        {
            from = (int)start;
            response.StatusCode = StatusCodes.Status206PartialContent;
            response.Headers.ContentRange = $"bytes {from}-{file.Length - 1}/{file.Length}";
        }

        response.ContentLength = file.Length - from;
        if (path == StalledPath)
        {
            await response.Body.FlushAsync(context.RequestAborted);
            await Task.Delay(Timeout.Infinite, context.RequestAborted).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            return;
        }

        if (!path.EndsWith(".sha256", StringComparison.Ordinal) && Cuts.TryDequeue(out var cut))
        {
            await response.Body.WriteAsync(file.AsMemory(from, Math.Min(cut, file.Length - from)), context.RequestAborted);
            await response.Body.FlushAsync(context.RequestAborted);
            if (StandsStill)
            {
                await Task.Delay(Timeout.Infinite, context.RequestAborted).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }

            context.Abort();
            return;
        }

        await response.Body.WriteAsync(file.AsMemory(from), context.RequestAborted);
    }
}

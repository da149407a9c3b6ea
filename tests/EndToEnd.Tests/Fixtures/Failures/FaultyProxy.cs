using System.Collections.Concurrent;
using System.Security.Cryptography.X509Certificates;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;

namespace ClusterPanel.EndToEnd.Tests.Fixtures;

/// <summary>Stands before the servers of <see cref="LabUpstream"/>, and adds the faults of upstream and its mirrors.</summary>
internal sealed class FaultyProxy : IAsyncDisposable
{
    private static readonly string[] Headers = ["Accept", "Authorization", "Range", "Content-Range", "Location", "WWW-Authenticate"];

    private readonly ConcurrentDictionary<string, string?> _signed = new();
    private readonly LabUpstream _upstream;
    private readonly WebApplication _app;
    private readonly HttpClient _client;

    public FaultyProxy(LabUpstream upstream)
    {
        _upstream = upstream;
        var trust = new X509ChainPolicy { TrustMode = X509ChainTrustMode.CustomRootTrust, RevocationMode = X509RevocationMode.NoCheck };
        trust.CustomTrustStore.ImportFromPemFile(upstream.Option("ca"));
        _client = new(
            new SocketsHttpHandler
            {
                UseProxy = false,
                AllowAutoRedirect = false,
                SslOptions = { CertificateChainPolicy = trust },
            }
        );
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.Services.AddLogging();

        // The second address is the storage to which a registry redirects.
        builder.WebHost.UseKestrelCore().UseUrls("http://127.0.0.1:0", "http://127.0.0.2:0");
        _app = builder.Build();
        _app.Run(AnswerAsync);
    }

    public enum Fault
    {
        None,
        Cut,
        IgnoredRange,
        Stall,
        TooManyRequests,
        ExpiredToken,
        Redirect,
        ErrorPage,
        WrongByte,
    }

    /// <summary>Each hits the next request whose path contains the text, and is then removed.</summary>
    public List<(string Path, Fault Fault)> Faults { get; } = [];

    /// <returns>The options for a build through this proxy.</returns>
    public async Task<string[]> StartAsync()
    {
        await _app.StartAsync();
        var (url, logins) = (_app.Urls.First(), _upstream.Option("auth-file"));
        var text = await File.ReadAllTextAsync(logins);
        await File.WriteAllTextAsync(logins, text.Replace(_upstream.Option("mirror=images"), url, StringComparison.Ordinal));
        return
        [
            .. _upstream.Options,
            $"--mirror=files={url}",
            $"--mirror=images={url}",
            LabUpstream.Setting,
            "--Panel:LocalPackageServers:1=127.0.0.2",
        ];
    }

    public ValueTask DisposeAsync()
    {
        _client.Dispose();
        return _app.DisposeAsync();
    }

    private Task AnswerAsync(HttpContext context)
    {
        var (path, headers) = (context.Request.Path.Value!, context.Request.Headers);
        var isAnonymous = headers.Authorization.Count == 0;
        if (_signed.TryRemove(path, out var token))
        {
            headers.Authorization = token;
            return isAnonymous ? ForwardAsync(context, Fault.None) : Results.BadRequest().ExecuteAsync(context);
        }

        var fault = IsRegistry(context) && isAnonymous ? Fault.None : Take(path);
        switch (fault)
        {
            case Fault.Stall:
                return Task.Delay(Timeout.Infinite, context.RequestAborted);
            case Fault.TooManyRequests:
                context.Response.Headers.RetryAfter = "2";
                return Results.StatusCode(429).ExecuteAsync(context);
            case Fault.ErrorPage:
                return Results.Text("<html>Forbidden</html>", "text/html", statusCode: 403).ExecuteAsync(context);
            case Fault.Redirect:
                _signed[path] = headers.Authorization;
                return Results.Redirect(_app.Urls.Last() + path, preserveMethod: true).ExecuteAsync(context);
            case Fault.IgnoredRange or Fault.ExpiredToken:
                headers.Remove(fault == Fault.IgnoredRange ? "Range" : "Authorization");
                break;
        }

        return ForwardAsync(context, fault);
    }

    private async Task ForwardAsync(HttpContext context, Fault fault)
    {
        var server = _upstream.Option(IsRegistry(context) ? "mirror=images" : "mirror=files");
        using var request = new HttpRequestMessage(HttpMethod.Get, $"https://{server}{context.Request.Path}");
        foreach (var (name, value) in context.Request.Headers.IntersectBy(Headers, h => h.Key))
        {
            request.Headers.Add(name, value.ToString());
        }

        using var response = await _client.SendAsync(request);
        foreach (var (name, values) in response.Headers.Concat(response.Content.Headers).IntersectBy(Headers, h => h.Key))
        {
            context.Response.Headers[name] = values.ToArray();
        }

        var body = await response.Content.ReadAsByteArrayAsync();
        if (fault == Fault.WrongByte)
        {
            body[^1]++;
        }

        (context.Response.StatusCode, context.Response.ContentLength) = ((int)response.StatusCode, body.Length);
        await context.Response.Body.WriteAsync(body.AsMemory(0, fault == Fault.Cut ? body.Length / 2 : body.Length));
    }

    private static bool IsRegistry(HttpContext context) => context.Request.Path.StartsWithSegments("/v2");

    private Fault Take(string path)
    {
        lock (Faults)
        {
            var next = Faults.Find(f =>
                path.Contains(f.Path, StringComparison.Ordinal) && !path.EndsWith(".sha256", StringComparison.Ordinal)
            );
            Faults.Remove(next);
            return next.Fault;
        }
    }
}

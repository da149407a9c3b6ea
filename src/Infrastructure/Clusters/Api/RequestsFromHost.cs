using System.Globalization;
using System.IO.Compression;
using System.Net;
using System.Security.Authentication;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Pki;

namespace ClusterPanel.Infrastructure.Clusters;

/// <summary>
/// Sends the requests to an API server with curl on its master, because the master's SSH server forbids forwarding. curl verifies the API
/// server with the cluster's CA.
/// </summary>
/// <param name="session">The session to the master.</param>
/// <param name="address">The master's address, at which its API server listens.</param>
/// <param name="kubeconfig">The administrator's credentials. Only root can read them on the host, and only during a request.</param>
internal sealed class RequestsFromHost(IHostSession session, string address, AdminKubeconfig kubeconfig) : HttpMessageHandler
{
    // curl itself ends after 5 s. Writing the input takes little time.
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(15);

    // The first two bytes of gzip (RFC 1952 §2.3.1). JSON cannot begin with them.
    private static readonly byte[] Compressed = [0x1F, 0x8B];

    // The status code follows the response.
    private const int StatusLength = 3;

    protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        var files = new FileArchive
        {
            ["ca.crt"] = kubeconfig.Authority,
            ["body"] = request.Content is { } content ? await content.ReadAsStringAsync(cancellationToken) : "",
        };
        files.Add("client", kubeconfig.Client);
        var result = await session.RunAsync(
            new HostCommand(ClusterApiMessages.Query, Script(request, address), Timeout) { Input = files.ToTar() },
            cancellationToken
        );
        return !result.Succeeded ? throw Failure(result)
            : result.IsCut ? throw new InvalidDataException(ClusterApiMessages.ResponseNeedsForwarding.English)
            : HostAnswer.Read(session.Host.Name, ClusterApiMessages.Response, () => Response(request, result.RawOutput));
    }

    private static HttpResponseMessage Response(HttpRequestMessage request, ReadOnlyMemory<byte> output)
    {
        var status = int.Parse(output.Span[^StatusLength..], NumberStyles.None, CultureInfo.InvariantCulture);
        Stream body = new MemoryStream(output.Span[..^StatusLength].ToArray());
        if (output.Span.StartsWith(Compressed))
        {
            body = new GZipStream(body, CompressionMode.Decompress);
        }

        return new HttpResponseMessage((HttpStatusCode)status) { RequestMessage = request, Content = new StreamContent(body) };
    }

    /// <summary>The script that sends a request on the host.</summary>
    internal static string Script(HttpRequestMessage request, string address)
    {
        var uri = request.RequestUri!;
        return ShellScript.Text(
            typeof(RequestsFromHost).Assembly,
            "api-request",
            ("SERVER", string.Create(CultureInfo.InvariantCulture, $"{uri.Host}:{uri.Port}")),
            ("ADDRESS", address),
            ("METHOD", request.Method.Method),
            ("TYPE", ShellText.Quote($"Content-Type: {request.Content?.Headers.ContentType?.MediaType ?? "application/json"}")),
            ("URL", ShellText.Quote(uri.AbsoluteUri))
        );
    }

    // https://curl.se/libcurl/c/libcurl-errors.html. 35 is also a certificate of another CA with the same name.
    private static Exception Failure(CommandResult result) =>
        result.ExitCode switch
        {
            28 => new OperationCanceledException(result.LastLine),
            35 or 51 or 60 => new HttpRequestException(result.LastLine, new AuthenticationException(result.LastLine)),
            7 => new HttpRequestException(result.LastLine),
            _ => new InvalidDataException(ClusterApiMessages.CurlFailed(result.LastLine).English),
        };
}

using System.Globalization;
using System.Net;
using System.Net.Http.Headers;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using System.Text.Json;
using ClusterPanel.Core.Pki;

namespace ClusterPanel.Infrastructure.Clusters;

/// <summary>
/// A client of a cluster's API (ADR 8). If the API server refuses a request, it throws <see cref="HttpRequestException"/> with the status.
/// </summary>
internal sealed class ApiClient(string serverName, int serverPort, HttpMessageHandler requests) : IDisposable
{
    private readonly HttpClient _http = new(requests)
    {
        BaseAddress = new(string.Create(CultureInfo.InvariantCulture, $"https://{serverName}:{serverPort}")),
        DefaultRequestHeaders = { { "Accept", "application/json" }, { "User-Agent", "clusterpanel" } },
    };

    /// <summary>Connects to a forwarded local port, verifies the API server's name, and authenticates as the administrator.</summary>
    public static HttpMessageHandler ThroughPort(AdminKubeconfig kubeconfig, int localPort)
    {
        var authorities = new X509Certificate2Collection();
        authorities.ImportFromPem(kubeconfig.Authority);

        // Given only a certificate, the platform would search the system's CAs for its chain in every handshake.
        var chain = new X509Certificate2Collection(authorities);
        chain.ImportFromPem(kubeconfig.Client.Certificate);
        var administrator = SslStreamCertificateContext.Create(
            X509Certificate2.CreateFromPem(kubeconfig.Client.Certificate, kubeconfig.Client.Key),
            chain,
            offline: true
        );

        return new SocketsHttpHandler
        {
            SslOptions =
            {
                CertificateChainPolicy = CertificatePolicy.For(authorities),
                ClientCertificateContext = administrator,

                // All clusters have the same server name, by which the platform would find a session to resume.
                AllowTlsResume = false,
            },
            UseProxy = false,
            UseCookies = false,
            AllowAutoRedirect = false,

            // The API server compresses only long lists, which then fit through a slow SSH connection in time.
            AutomaticDecompression = DecompressionMethods.GZip,

            // A handshake costs more than the requests of a reading. The API server itself closes a connection after 90 s without one.
            PooledConnectionIdleTimeout = ClusterApi.IdleTimeout,
            ConnectCallback = (_, cancellationToken) => ConnectAsync(localPort, cancellationToken),
        };
    }

    /// <exception cref="JsonException">The response has another format.</exception>
    /// <exception cref="InvalidDataException">The response is too large.</exception>
    public async Task<T> GetAsync<T>(string path, CancellationToken cancellationToken)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, path);
        using var response = await _http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, cancellationToken);
        await using var body = new BoundedAnswer(await response.EnsureSuccessStatusCode().Content.ReadAsStreamAsync(cancellationToken));
        return await JsonSerializer.DeserializeAsync<T>(body, JsonSerializerOptions.Web, cancellationToken) ?? throw new JsonException();
    }

    /// <exception cref="InvalidDataException">The response is too large.</exception>
    public async Task<string> GetTextAsync(string path, CancellationToken cancellationToken)
    {
        using var body = new StreamReader(
            new BoundedAnswer(await _http.GetStreamAsync(new Uri(path, UriKind.Relative), cancellationToken))
        );
        return await body.ReadToEndAsync(cancellationToken);
    }

    /// <summary>Sends a change. A patch is a JSON merge patch (RFC 7386).</summary>
    /// <returns>False if the API server has answered with the harmless status.</returns>
    public async Task<bool> SendAsync(
        HttpMethod method,
        string path,
        string? json,
        HttpStatusCode? harmless,
        CancellationToken cancellationToken
    )
    {
        using var request = new HttpRequestMessage(method, path);
        var type = new MediaTypeHeaderValue(method == HttpMethod.Patch ? "application/merge-patch+json" : "application/json");
        request.Content = json is null ? null : new StringContent(json, type);
        using var response = await _http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, cancellationToken);
        return response.StatusCode != harmless && response.EnsureSuccessStatusCode().IsSuccessStatusCode;
    }

    /// <summary>Posts an object, and returns the API server's Status if it does not accept it. Otherwise null.</summary>
    public async Task<TStatus?> PostAsync<TStatus>(string path, string json, CancellationToken cancellationToken)
        where TStatus : class
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, path);
        request.Content = new StringContent(json, new MediaTypeHeaderValue("application/json"));
        using var response = await _http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, cancellationToken);
        await using var body = new BoundedAnswer(await response.Content.ReadAsStreamAsync(cancellationToken));
        return response.IsSuccessStatusCode
            ? null
            : await JsonSerializer.DeserializeAsync<TStatus>(body, JsonSerializerOptions.Web, cancellationToken);
    }

    /// <summary>Tries a JSON merge patch without storing it, and returns the API server's warnings.</summary>
    public async Task<IReadOnlyList<string>> TryPatchAsync(string path, string json, CancellationToken cancellationToken)
    {
        using var request = new HttpRequestMessage(HttpMethod.Patch, $"{path}?dryRun=All");
        request.Content = new StringContent(json, new MediaTypeHeaderValue("application/merge-patch+json"));
        using var response = await _http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, cancellationToken);
        return
        [
            .. response
                .EnsureSuccessStatusCode()
                .Headers.Warning.Select(w => w.Text[1..^1].Replace("\\\"", "\"", StringComparison.Ordinal)),
        ];
    }

    public void Dispose() => _http.Dispose();

    private static async ValueTask<Stream> ConnectAsync(int localPort, CancellationToken cancellationToken)
    {
        var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        try
        {
            await socket.ConnectAsync(new IPEndPoint(IPAddress.Loopback, localPort), cancellationToken);
            return new NetworkStream(socket, ownsSocket: true);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }
}

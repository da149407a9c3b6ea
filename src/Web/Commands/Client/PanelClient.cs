using System.Net;
using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;
using ClusterPanel.Web.Api;
using ClusterPanel.Web.Api.Contracts;

namespace ClusterPanel.Web.Commands;

/// <summary>The REST API, for one command. Every method throws a <see cref="CommandException"/> with the panel's reason.</summary>
internal sealed class PanelClient : IDisposable
{
    public static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web)
    {
        Converters = { new JsonStringEnumConverter() },
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        WriteIndented = true,
    };

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan RestartTime = TimeSpan.FromMinutes(5);

    private readonly Func<PanelLogin> _find;
    private readonly HttpClient _http;
    private PanelLogin _login;

    public PanelClient(Func<PanelLogin> find, CancellationToken cancellationToken)
    {
        (_find, _login, Stop) = (find, find(), cancellationToken);
        var handler = new SocketsHttpHandler
        {
            AllowAutoRedirect = false,
            UseProxy = !_login.IsLocal && !new Uri(_login.Url).IsLoopback,
            ConnectTimeout = TimeSpan.FromSeconds(15),
            SslOptions = { RemoteCertificateValidationCallback = (_, certificate, _, errors) => Trusts(certificate, errors) },
        };

        // Preflight of hundreds of hosts and the upload of a package take long.
        _http = new(handler) { Timeout = TimeSpan.FromHours(6) };
    }

    /// <summary>A client that starts the panel with its first request.</summary>
    public PanelClient(TemporaryPanel panel, CancellationToken cancellationToken)
        : this(() => new("http://localhost", "", null), cancellationToken) => Temporary = panel;

    public CancellationToken Stop { get; }

    /// <summary>The command's own panel, whose pages end with it. Null if it uses a running one.</summary>
    public TemporaryPanel? Temporary { get; }

    public string Url => _login.Url;

    /// <summary>The SHA-256 of a certificate that was refused, or null.</summary>
    public string? UnknownCertificate { get; private set; }

    public Task<T> GetAsync<T>(string path) => SendAsync<T>(HttpMethod.Get, path, null);

    public Task<T> PostAsync<T>(string path, object? body = null) => SendAsync<T>(HttpMethod.Post, path, body);

    public Task<T> PutAsync<T>(string path, object body) => SendAsync<T>(HttpMethod.Put, path, body);

    public Task<T> DeleteAsync<T>(string path) => SendAsync<T>(HttpMethod.Delete, path, null);

    public async Task DeleteAsync(string path) => (await SendAsync(HttpMethod.Delete, path, null)).Dispose();

    public async Task DownloadAsync(string path, Stream to)
    {
        using var response = await SendAsync(HttpMethod.Get, path, null);
        await response.Content.CopyToAsync(to, Stop);
    }

    /// <summary>All pages of a list.</summary>
    public async Task<List<T>> ListAsync<T>(string path, string filter = "")
    {
        List<T> all = [];
        Page<T> page;
        do
        {
            page = await GetAsync<Page<T>>($"{path}?skip={all.Count}&take=500&{filter}");
            all.AddRange(page.Items);
        } while (page.Items.Count > 0 && all.Count < page.Total);
        return all;
    }

    /// <summary>The clusters that were not reset.</summary>
    public async Task<List<ClusterAnswer>> ClustersAsync() =>
        (await ListAsync<ClusterAnswer>("/clusters")).FindAll(c => c.Status != ClusterStatus.Removed);

    /// <summary>The cluster with this name, or the only one.</summary>
    public async Task<ClusterAnswer> ClusterAsync(string? name)
    {
        var all = await ClustersAsync();
        var names = string.Join(", ", all.Select(c => c.Name));
        return all.FindAll(c => name is null || c.Name == name) is [var only]
            ? only
            : throw new CommandException(
                all.Count == 0 ? "The panel has no cluster. Create one with init or apply."
                : name is null ? $"The panel has several clusters. Choose one with --cluster: {names}."
                : $"--cluster: There is no cluster {name}. Choose one of: {names}."
            );
    }

    /// <summary>Reads the state of work that continues on the server, also across a restart of the panel.</summary>
    public async Task<T> WatchAsync<T>(string path)
    {
        var began = TimeProvider.System.GetTimestamp();
        for (var isFirst = true; ; isFirst = false)
        {
            try
            {
                // A restarted panel has another token in its file.
                _login = _login.IsLocal ? _find() : _login;
                return await GetAsync<T>(path).WaitAsync(TimeSpan.FromMinutes(1), Stop);
            }
            catch (Exception e)
                when (e is CommandException { IsAway: true } or IOException or TimeoutException
                    && TimeProvider.System.GetElapsedTime(began) < RestartTime
                )
            {
                if (isFirst)
                {
                    Terminal.Say("The panel does not respond. Waiting for it…");
                }

                await PauseAsync();
            }
        }
    }

    /// <summary>The time between two readings.</summary>
    public Task PauseAsync() => Task.Delay(Interval, Stop);

    public void Dispose() => _http.Dispose();

    private async Task<T> SendAsync<T>(HttpMethod method, string path, object? body)
    {
        using var response = await SendAsync(method, path, body);
        try
        {
            return (await response.Content.ReadFromJsonAsync<T>(Json, Stop))!;
        }
        catch (JsonException)
        {
            throw new CommandException($"{Url} does not answer like a panel of version {PanelVersion.Current}. Check address and version.");
        }
    }

    private async Task<HttpResponseMessage> SendAsync(HttpMethod method, string path, object? body)
    {
        _login = Temporary is null ? _login : await Temporary.StartAsync();
        using var request = new HttpRequestMessage(method, Url + ApiRoutes.Root + path);
        request.Headers.Authorization = new("Bearer", string.Concat(_login.Token.Where(c => c is > ' ' and <= '~')));
        request.Content = body is null ? null : body as HttpContent ?? JsonContent.Create(body, options: Json);
        try
        {
            var response = await _http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, Stop);
            return response.IsSuccessStatusCode ? response : throw await RefusalAsync(response);
        }
        catch (Exception e) when (e is HttpRequestException or TaskCanceledException && !Stop.IsCancellationRequested)
        {
            throw UnknownCertificate is { } sha256
                ? new CommandException(
                    $"{Url} has a certificate that is not trusted (SHA-256 {sha256}). To approve it, run: clusterpanel login {Url}"
                )
                : new CommandException($"The panel at {Url} does not respond: {e.GetBaseException().Message}") { IsAway = true };
        }
    }

    private async Task<CommandException> RefusalAsync(HttpResponseMessage response)
    {
        using (response)
        {
            var problem =
                response.Content.Headers.ContentType?.MediaType == "application/problem+json"
                    ? await response.Content.ReadFromJsonAsync<HttpValidationProblemDetails>(Json, Stop)
                    : null;
            var reason =
                response.StatusCode == HttpStatusCode.Unauthorized
                    ? $"{Url} does not accept the token. Create one on its Tokens page, and run: clusterpanel login {Url}"
                : problem?.Errors.Count > 0 ? string.Join('\n', problem.Errors.Values.SelectMany(e => e))
                : problem?.Detail ?? problem?.Title ?? $"{Url} answers with status {(int)response.StatusCode}.";
            return new(reason)
            {
                Code = problem?.Extensions.TryGetValue("code", out var code) == true ? $"{code}" : null,
                Risks =
                    problem?.Extensions.TryGetValue("risks", out var risks) == true
                        ? ((JsonElement)risks!).Deserialize<RiskAnswer[]>(Json)!
                        : [],
                Fields = [.. problem?.Errors.Keys ?? []],
                IsAway = problem is null && response.StatusCode >= HttpStatusCode.InternalServerError,
            };
        }
    }

    private bool Trusts(X509Certificate? certificate, SslPolicyErrors errors)
    {
        var sha256 = certificate?.GetCertHashString(HashAlgorithmName.SHA256) ?? "";
        var trusts = _login.CertificateSha256 is { } approved
            ? sha256.Equals(approved.Replace(":", "", StringComparison.Ordinal), StringComparison.OrdinalIgnoreCase)
            : errors == SslPolicyErrors.None || _login.IsLocal;
        UnknownCertificate = trusts ? null : string.Join(':', sha256.Chunk(2).Select(pair => new string(pair)));
        return trusts;
    }
}

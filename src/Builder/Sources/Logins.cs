using System.Buffers.Text;
using System.Net.Http.Headers;
using System.Text;
using System.Text.Json;
using ClusterPanel.Core;
using ClusterPanel.Core.Builds;

namespace ClusterPanel.Builder.Sources;

/// <summary>User names and passwords for servers.</summary>
public sealed class Logins
{
    private readonly Dictionary<string, string> _byServer = new(StringComparer.OrdinalIgnoreCase);

    public Logins(params IEnumerable<SourceCredential> credentials)
    {
        foreach (var (server, user, password) in credentials)
        {
            Add(server, Encoding.UTF8.GetBytes($"{user}:{password}"));
        }
    }

    /// <summary>Reads the file that <c>docker login</c> and <c>skopeo login</c> write.</summary>
    /// <exception cref="InvalidInputException">The text has no login.</exception>
    public static Logins Parse(string json)
    {
        var logins = new Logins();
        try
        {
            foreach (var (server, entry) in JsonSerializer.Deserialize<AuthFile>(json, JsonSerializerOptions.Web)?.Auths ?? [])
            {
                if (entry?.Auth is { Length: > 0 } auth && Base64.IsValid(auth))
                {
                    // The command base64 breaks long lines, which a header cannot have.
                    logins.Add(server.Split("://")[^1].Split('/')[0], Convert.FromBase64String(auth));
                }
            }
        }
        catch (Exception e) when (e is JsonException or ArgumentException)
        {
            // The exception's message could quote a password.
        }

        return logins._byServer.Count > 0 ? logins : throw new InvalidInputException("auth-file", BuilderMessages.LoginsInvalid);
    }

    internal AuthenticationHeaderValue? For(Uri address) =>
        _byServer.TryGetValue($"{address.Host}:{address.Port}", out var auth) || _byServer.TryGetValue(address.Authority, out auth)
            ? new("Basic", auth)
            : null;

    private void Add(string server, byte[] userAndPassword) =>
        _byServer[server is "docker.io" or "index.docker.io" ? Repository.DockerHub : server] = Convert.ToBase64String(userAndPassword);

    private sealed record AuthFile(Dictionary<string, Entry?>? Auths);

    private sealed record Entry(string? Auth);
}

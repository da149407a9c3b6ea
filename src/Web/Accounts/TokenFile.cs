using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using ClusterPanel.Core.Access;

namespace ClusterPanel.Web.Accounts;

/// <summary>
/// The command line's access on the panel's own server. Only root and the panel's user can read the file, and both can read the database
/// anyway. Its token ends with the process, so a copy of the data directory does not contain a valid one.
/// </summary>
internal sealed class TokenFile : IDisposable
{
    /// <summary>The claim of a request with this token.</summary>
    public const string Claim = "clusterpanel:token-file";

    private const string Name = "command-line.json";

    private FileStream? _lock;

    /// <summary>The caller with this token. No account can have its name, which contains a blank.</summary>
    public static Actor Actor { get; } = new("token-file", "local administrator", Role.Administrator, null, Name);

    public string Token { get; } = TokenService.Prefix + RandomNumberGenerator.GetHexString(64, lowercase: true);

    /// <summary>The address and token of the running panel with this data directory. Null if this user can read none.</summary>
    public static Content? Read(string directory)
    {
        var path = Path.Combine(directory, Name);
        try
        {
            return IsLocked(path) ? JsonSerializer.Deserialize<Content>(File.ReadAllText(path), JsonSerializerOptions.Web) : null;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or JsonException)
        {
            return null;
        }
    }

    public bool Accepts(string token) =>
        CryptographicOperations.FixedTimeEquals(Encoding.UTF8.GetBytes(token), Encoding.UTF8.GetBytes(Token));

    /// <summary>Writes the file, and holds a shared lock on it until this is disposed.</summary>
    /// <param name="directory">The data directory.</param>
    /// <param name="address">An address at which the panel listens.</param>
    public void Publish(string directory, string address)
    {
        var (path, url) = (
            Path.Combine(directory, Name),
            address.Replace("//0.0.0.0", "//127.0.0.1", StringComparison.Ordinal).Replace("//[::]", "//127.0.0.1", StringComparison.Ordinal)
        );
        PrivateFile.ReplaceWithJson(path, new Content(url, Token));
        _lock = new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.Read);
    }

    public void Dispose() => _lock?.Dispose();

    // While no panel runs, any user can listen on its port, and would get the passwords that the command line sends.
    private static bool IsLocked(string path)
    {
        try
        {
            File.OpenHandle(path, share: FileShare.None).Dispose();
            return false;
        }
        catch (IOException)
        {
            return true;
        }
    }

    internal sealed record Content(string Url, string Token);
}

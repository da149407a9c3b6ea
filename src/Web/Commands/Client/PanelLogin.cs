using System.Text.Json;

namespace ClusterPanel.Web.Commands;

/// <summary>Which panel the command line uses, and as whom.</summary>
/// <param name="Url">The panel's address.</param>
/// <param name="Token">An API token.</param>
/// <param name="CertificateSha256">The approved certificate, or null if a CA of this computer must have signed it.</param>
internal sealed record PanelLogin(string Url, string Token, string? CertificateSha256)
{
    private static readonly JsonSerializerOptions Strict = new(JsonSerializerOptions.Strict) { PropertyNameCaseInsensitive = true };

    public static string SavedPath =>
        Path.Combine(
            Environment.GetFolderPath(Environment.SpecialFolder.ApplicationData, Environment.SpecialFolderOption.DoNotVerify),
            "clusterpanel",
            "login.json"
        );

    /// <summary>True for the token file. Its lock proves that the panel itself has this port of this server.</summary>
    internal bool IsLocal { get; private init; }

    /// <summary>The login of the environment, or else the saved one, or else that of the panel on this server, or else null.</summary>
    public static PanelLogin? Find(LocalPanels local)
    {
        if (Terminal.Variable("CLUSTERPANEL_URL") is { } url)
        {
            var token = Terminal.Variable("CLUSTERPANEL_TOKEN")
                ?? throw new CommandException("CLUSTERPANEL_URL is set. Set CLUSTERPANEL_TOKEN too.");
            return new(Checked(url), token, Terminal.Variable("CLUSTERPANEL_CERTIFICATE_SHA256"));
        }

        return Saved() ?? (local.FindRunning() is { } file ? new(file.Url, file.Token, null) { IsLocal = true } : null);
    }

    /// <summary>The panel's address without a page's path.</summary>
    public static string Checked(string url) =>
        Uri.TryCreate(url.Contains("://", StringComparison.Ordinal) ? url : $"https://{url}", UriKind.Absolute, out var uri)
        && (uri.Scheme == "https" || uri is { Scheme: "http", IsLoopback: true })
            ? $"{uri.Scheme}://{uri.Authority}"
            : throw new CommandException("Name the panel as https://HOST:PORT. Only localhost can do without TLS.");

    public override string ToString() => Url;

    private static PanelLogin? Saved()
    {
        try
        {
            return File.Exists(SavedPath) ? JsonSerializer.Deserialize<PanelLogin>(File.ReadAllText(SavedPath), Strict) : null;
        }
        catch (JsonException)
        {
            throw new CommandException($"{SavedPath} is damaged. Run: clusterpanel login URL");
        }
    }
}

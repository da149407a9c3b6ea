using System.CommandLine;
using ClusterPanel.Web.Accounts;
using ClusterPanel.Web.Api;

namespace ClusterPanel.Web.Commands;

/// <summary><c>login</c> and <c>logout</c>. They take a token and no password, so that single sign-on and second factors apply.</summary>
internal static class LoginCommands
{
    public static IEnumerable<Command> Create()
    {
        var url = new Argument<string>("URL") { Description = "The panel's address" };
        var certificate = Flags.New<string>("--certificate-sha256", "HEX", "Trust this certificate, which the panel prints when it starts");
        return
        [
            ClientCommands.Local(
                "login",
                "Save a token for a panel on another server",
                [url, certificate],
                (line, cancellationToken) =>
                    LogInAsync(PanelLogin.Checked(line.GetRequiredValue(url)), line.GetValue(certificate), cancellationToken),
                "login https://panel.example.org:8443",
                "login https://panel.example.org:8443 < token.txt"
            ),
            ClientCommands.Local("logout", "Delete the saved token", [], (_, _) => LogOutAsync(), "logout"),
        ];
    }

    private static async Task LogInAsync(string url, string? certificate, CancellationToken cancellationToken)
    {
        var token = Terminal.Variable("CLUSTERPANEL_TOKEN")
            ?? (Terminal.CanAsk ? Terminal.AskSecret($"A token from {url}/tokens") : await Console.In.ReadLineAsync(cancellationToken));
        var login = new PanelLogin(url, token?.Trim() ?? "", certificate);
        while (await TryAsync(login, cancellationToken) is { } unknown)
        {
            Terminal.Say($"No CA of this computer vouches for {url}.\nCertificate SHA-256: {unknown}");
            Terminal.Confirm("Is this what the panel prints when it starts?", "--certificate-sha256");
            login = login with { CertificateSha256 = unknown };
        }

        PrivateFile.ReplaceWithJson(PanelLogin.SavedPath, login);
        Terminal.Print($"The token for {url} is saved in {PanelLogin.SavedPath}.");
    }

    // Returns the certificate that the user has yet to approve, or null. The token is not sent before that.
    private static async Task<string?> TryAsync(PanelLogin login, CancellationToken cancellationToken)
    {
        using var api = new PanelClient(() => login, cancellationToken);
        try
        {
            await api.GetAsync<VersionApi.VersionAnswer>("/version");
            return null;
        }
        catch (CommandException) when (api.UnknownCertificate is not null && login.CertificateSha256 is null)
        {
            return api.UnknownCertificate;
        }
    }

    private static Task LogOutAsync()
    {
        if (File.Exists(PanelLogin.SavedPath))
        {
            File.Delete(PanelLogin.SavedPath);
        }

        return Console.Out.WriteLineAsync("No token is saved. A token stays valid until you revoke it on the Tokens page.");
    }
}

using System.CommandLine;
using ClusterPanel.Web.Api;
using ClusterPanel.Web.Api.Contracts;

namespace ClusterPanel.Web.Commands;

/// <summary>Turns Sealos' flags for SSH, the environment or a prompt into a credential of the panel.</summary>
internal sealed class SshLogin
{
    private const string PasswordVariable = "CLUSTERPANEL_SSH_PASSWORD";
    private const string PassphraseVariable = "CLUSTERPANEL_SSH_PASSPHRASE";

    private readonly Option<string> _password = Flags.New<string>(
        "--passwd",
        "PASSWORD",
        $"Its password; better a prompt, or {PasswordVariable}"
    );
    private readonly Option<string> _key = Flags.New<string>("--pk", "FILE", "Its private key, which the panel stores encrypted");
    private readonly Option<string> _passphrase = Flags.New<string>(
        "--pk-passwd",
        "TEXT",
        $"The key's passphrase; better a prompt, or {PassphraseVariable}"
    );

    public Option<string> User { get; } = Flags.New<string>("--user", "NAME", "The SSH user of new hosts [default: root]");

    public Option[] Options => [User, _password, _key, _passphrase];

    /// <summary>A file in the user's <c>~/.ssh</c>, or null if it is missing or empty.</summary>
    public static string? OwnFile(string name) =>
        new FileInfo(Path.Combine(Environment.GetFolderPath(Environment.SpecialFolder.UserProfile), ".ssh", name))
            is { Exists: true, Length: > 0 } file
            ? file.FullName
            : null;

    public bool IsGiven(ParseResult line) => (Password(line) ?? line.GetValue(_key)) is not null;

    public void WarnOfVisibleSecrets(ParseResult line)
    {
        foreach (var (option, variable) in new[] { (_password, PasswordVariable), (_passphrase, PassphraseVariable) })
        {
            if (line.GetValue(option) is not null)
            {
                Terminal.Say(
                    $"Warning: Other users can see {option.Name} among the processes. Leave it out to be asked, or set {variable}."
                );
            }
        }
    }

    public async Task<Guid> StoreAsync(Session session, string name, JoiningAnswer host)
    {
        var line = session.Line;
        var (user, password, path) = (line.GetValue(User) ?? host.User ?? "root", Password(line), line.GetValue(_key));

        // As in Sealos, whose scripts often have both.
        path = password is null || File.Exists(path) ? path : null;
        if ((password ?? path) is null)
        {
            (password, path) = Ask(session, user, host.Credential);
        }

        var body = new CredentialsApi.CredentialBody(
            name,
            user,
            path is null ? CredentialKind.Password : CredentialKind.PrivateKey,
            Password: path is null ? password : null,
            PrivateKey: path is null ? null : Flags.ReadText(_key.Name, path),
            Passphrase: path is null ? null : line.GetValue(_passphrase) ?? Terminal.Variable(PassphraseVariable),
            CreateKey: false,
            SudoPassword: user == "root" ? null : password,
            Scope: null
        );
        CredentialAnswer stored;
        try
        {
            stored = await session.Api.PostAsync<CredentialAnswer>("/credentials", body);
        }
        catch (CommandException e) when (e.Fields.Contains("passphrase") && body.Passphrase is null && Terminal.CanAsk)
        {
            stored = await session.Api.PostAsync<CredentialAnswer>(
                "/credentials",
                body with
                {
                    Passphrase = Terminal.AskSecret($"Passphrase of {path}"),
                }
            );
        }

        Terminal.Say($"The panel has stored {path ?? "the password"} as its credential \"{name}\".");
        return stored.Id;
    }

    // Sealos takes the user's own key unasked. Here that key would leave this computer.
    private static (string? Password, string? KeyPath) Ask(Session session, string user, string? named)
    {
        var key = OwnFile("id_rsa") ?? OwnFile("id_ed25519");
        if (key is not null && session.Yes && named is null)
        {
            return (null, key);
        }

        if (!Terminal.CanAsk)
        {
            throw new CommandException(
                $"The panel has no credential {named ?? "for the new hosts"}. Use --pk FILE, or set {PasswordVariable}."
            );
        }

        var password = Terminal.AskSecret($"SSH password of {user}{(key is null ? "" : $" (empty to give the panel {key})")}");
        return password == "" ? (null, key) : (password, null);
    }

    private string? Password(ParseResult line) =>
        line.GetValue(_password) is { Length: > 0 } given ? given : Terminal.Variable(PasswordVariable);
}

using System.Text;
using ClusterPanel.Core.Access;

namespace ClusterPanel.Core.Hosts;

/// <summary>Shows the public halves of the credentials' private keys, and installs them on hosts.</summary>
public sealed class PublicKeyService(
    IAccess access,
    ICredentialStore credentials,
    IHostStore hosts,
    IPrivateKeys keys,
    IHostSessions sessions,
    IAuditStore audit
)
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(30);

    /// <summary>Adds the line on standard input to the authorized keys of the user who logged in.</summary>
    internal static string InstallScript { get; } = ShellScript.Text("install-public-key");

    /// <summary>The public half of a credential's private key.</summary>
    /// <exception cref="KeyNotFoundException">The credential does not exist.</exception>
    /// <exception cref="ConflictException">The credential has a password and no key.</exception>
    public async Task<SshPublicKey> FindAsync(Guid credentialId, CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Operator, cancellationToken);
        return (await ReadAsync(credentialId, cancellationToken)).Key;
    }

    /// <summary>
    /// Makes a host accept its credential's private key. The panel logs in with a password for that, and does not store it.
    /// </summary>
    /// <param name="hostId">ID of the host.</param>
    /// <param name="password">The password of the host's user, for the login and for sudo.</param>
    /// <exception cref="InvalidInputException">The password is missing or invalid.</exception>
    /// <exception cref="ConflictException">The host's credential has a password and no key, or the host was deleted.</exception>
    /// <exception cref="HostException">The host is unreachable, refuses the password, or cannot write the file.</exception>
    public async Task InstallAsync(Guid hostId, string password, CancellationToken cancellationToken)
    {
        var actor = await access.RequireAsync(Role.Operator, cancellationToken);
        if (password.Length is 0 or > CredentialService.MaxSecretLength || password.Any(char.IsControl))
        {
            throw new InvalidInputException("password", HostsMessages.PasswordInvalid);
        }

        var host = await hosts.FindAsync(hostId, cancellationToken) ?? throw new ConflictException(HostsMessages.HostRemoved);
        var (credential, key) = await ReadAsync(host.CredentialId, cancellationToken);
        var login = new Credential
        {
            Name = PrivateKeyMessages.OneTimePassword.English,
            User = credential.User,
            Kind = CredentialKind.Password,
        };
        var command = new HostCommand(PrivateKeyMessages.InstallPublicKey, InstallScript, Timeout)
        {
            Input = Encoding.UTF8.GetBytes(key.Line + "\n"),
        };

        // The host is not part of a database transaction. The log therefore first gets the request, and then the result.
        const string Action = "host.install-key";
        var target = HostsMessages.AuditedHost(host);
        await audit.AddAsync(actor.Asked(Action, target), cancellationToken);
        try
        {
            var secrets = new CredentialSecrets { Password = password, SudoPassword = password };
            await using var session = await sessions.OpenAsync(host, login, secrets, cancellationToken);
            var result = await session.RunAsync(command, cancellationToken);
            if (!result.Succeeded)
            {
                throw new CommandFailedException(host.Name, command.Summary, result.ExitCode, result.LastLines(1));
            }
        }
        catch (HostException e)
        {
            await audit.AddAsync(actor.Failed(Action, target, e.Reason), CancellationToken.None);
            throw;
        }

        await audit.AddAsync(actor.Did(Action, target, null, key.Fingerprint), CancellationToken.None);
    }

    private async Task<(Credential Credential, SshPublicKey Key)> ReadAsync(Guid credentialId, CancellationToken cancellationToken)
    {
        var (credential, secrets) = await credentials.OpenAsync(credentialId, cancellationToken);
        return credential.Kind == CredentialKind.PrivateKey && secrets.PrivateKey is { } privateKey
            ? (credential, keys.PublicHalf(privateKey, secrets.Passphrase, Comment(credential)))
            : throw new ConflictException(PrivateKeyMessages.CredentialWithoutKey(credential));
    }

    private static string Comment(Credential credential) =>
        "clusterpanel-" + string.Concat(credential.Name.Select(c => char.IsLetterOrDigit(c) ? c : '-'));
}

using ClusterPanel.Core.Access;

namespace ClusterPanel.Core.Hosts;

/// <summary>Manages credentials. Callers can write secrets but never read them.</summary>
public sealed class CredentialService(
    IAccess access,
    ICredentialStore store,
    IHostStore hosts,
    IHostSessions sessions,
    IPrivateKeys keys,
    TimeProvider time
)
{
    /// <summary>The maximum length of a secret, in characters.</summary>
    public const int MaxSecretLength = 32 * 1024;

    private const int MaxNameLength = 64;

    /// <summary>All credentials without secrets, sorted by name.</summary>
    public async Task<IReadOnlyList<Credential>> ListAsync(CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Viewer, cancellationToken);
        return await store.ListAsync(cancellationToken);
    }

    /// <summary>
    /// Adds a credential. Without a <paramref name="scope"/>, it gets the addresses of its first hosts. The panel creates the key pair if
    /// <see cref="CredentialSecrets.IsPanelKey"/> is set.
    /// </summary>
    /// <exception cref="InvalidInputException">A field is invalid.</exception>
    /// <exception cref="ConflictException">Another credential has this name.</exception>
    public async Task<Credential> AddAsync(
        string name,
        string user,
        CredentialKind kind,
        CredentialSecrets secrets,
        CredentialScope? scope,
        CancellationToken cancellationToken
    )
    {
        var actor = await access.RequireAsync(Role.Operator, cancellationToken);
        var errors = CheckNames(name, user);
        if (!Enum.IsDefined(kind))
        {
            errors.Add(new("kind", HostsMessages.CredentialKindInvalid(Enum.GetNames<CredentialKind>())));
        }

        errors.AddRange(CheckSecrets(kind, secrets));
        InvalidInputException.ThrowIfAny(errors);
        var credential = new Credential
        {
            Name = name.Trim(),
            User = user.Trim(),
            Kind = kind,
            HasSudoPassword = !string.IsNullOrEmpty(secrets.SudoPassword),
            ChangedAt = time.GetUtcNow(),
            ChangedBy = actor.Id,
            Scope = scope,
        };
        await store.AddAsync(
            credential,
            ToStore(secrets),
            actor.Did("credential.add", HostsMessages.AuditedCredential(credential), null, HostsMessages.CredentialSummary(credential)),
            cancellationToken
        );
        return credential;
    }

    /// <summary>Changes name, user and scope. With <paramref name="secrets"/>, replaces all secrets.</summary>
    /// <exception cref="InvalidInputException">A field is invalid.</exception>
    /// <exception cref="ConflictException">
    /// Another credential has this name, somebody else changed this one in the meantime, or a cluster would be cut off.
    /// </exception>
    public async Task UpdateAsync(Credential credential, CredentialSecrets? secrets, CancellationToken cancellationToken)
    {
        var actor = await access.RequireAsync(Role.Operator, cancellationToken);
        var errors = CheckNames(credential.Name, credential.User);
        if (secrets is not null)
        {
            errors.AddRange(CheckSecrets(credential.Kind, secrets));
            credential.HasSudoPassword = !string.IsNullOrEmpty(secrets.SudoPassword);
            (credential.ChangedAt, credential.ChangedBy) = (time.GetUtcNow(), actor.Id);
        }

        var before = (await store.ListAsync(cancellationToken)).FirstOrDefault(c => c.Id == credential.Id);
        if (
            actor.Role < Role.Administrator
            && secrets is null
            && credential.Scope?.Places.Except(before?.Scope?.Places ?? [], StringComparer.OrdinalIgnoreCase).FirstOrDefault() is { } wider
        )
        {
            errors.Add(new("scope", HostsMessages.ScopeWidened(wider)));
        }

        InvalidInputException.ThrowIfAny(errors);
        (credential.Name, credential.User) = (credential.Name.Trim(), credential.User.Trim());
        var replacing = secrets is null ? null : ToStore(secrets);
        if (replacing is not null || credential.User != before?.User)
        {
            await new ClusterLogins(hosts, store, sessions).CheckCredentialAsync(credential, replacing, cancellationToken);
        }

        var after = secrets is null
            ? HostsMessages.CredentialSummary(credential)
            : HostsMessages.CredentialSummaryWithNewSecrets(credential);
        await store.UpdateAsync(
            credential,
            replacing,
            actor.Did(
                "credential.change",
                HostsMessages.AuditedCredential(credential),
                before is null ? null : HostsMessages.CredentialSummary(before),
                after
            ),
            cancellationToken
        );
    }

    /// <summary>Deletes a credential.</summary>
    /// <exception cref="ConflictException">Hosts use it.</exception>
    public async Task DeleteAsync(Guid id, CancellationToken cancellationToken)
    {
        var actor = await access.RequireAsync(Role.Operator, cancellationToken);
        if ((await store.ListAsync(cancellationToken)).FirstOrDefault(c => c.Id == id) is { } credential)
        {
            await store.DeleteAsync(
                id,
                actor.Did("credential.delete", HostsMessages.AuditedCredential(credential), HostsMessages.CredentialSummary(credential)),
                cancellationToken
            );
        }
    }

    private static List<FieldError> CheckNames(string name, string user)
    {
        var errors = new List<FieldError>();
        if (!InputText.IsName(name, MaxNameLength))
        {
            errors.Add(new("name", HostsMessages.CredentialNameInvalid(MaxNameLength)));
        }

        if (!HostRules.IsUser(user.Trim()))
        {
            errors.Add(new("user", HostsMessages.CredentialUserInvalid));
        }

        return errors;
    }

    private IEnumerable<FieldError> CheckSecrets(CredentialKind kind, CredentialSecrets secrets)
    {
        if (TooLong(secrets) is { } field)
        {
            yield return new(field, HostsMessages.SecretTooLong(MaxSecretLength));
            yield break;
        }

        if ((secrets.SudoPassword ?? "").Any(char.IsControl))
        {
            yield return new("sudoPassword", HostsMessages.SudoPasswordInvalid);
        }

        if ((secrets.Passphrase ?? "").Any(char.IsControl))
        {
            yield return new("passphrase", HostsMessages.PassphraseInvalid);
            yield break;
        }

        if (secrets.IsPanelKey)
        {
            if (kind != CredentialKind.PrivateKey || !string.IsNullOrEmpty(secrets.Password + secrets.PrivateKey + secrets.Passphrase))
            {
                yield return new("createKey", PrivateKeyMessages.CreatedAndEntered);
            }

            yield break;
        }

        if ((kind == CredentialKind.Password && string.IsNullOrEmpty(secrets.Password)) || (secrets.Password ?? "").Any(char.IsControl))
        {
            yield return new("password", HostsMessages.PasswordInvalid);
        }

        if (kind == CredentialKind.Password)
        {
            yield break;
        }

        if (string.IsNullOrWhiteSpace(secrets.PrivateKey))
        {
            yield return new("privateKey", HostsMessages.PrivateKeyMissing);
        }
        else
        {
            var (key, problem) = PrivateKeyText.Read(secrets.PrivateKey);
            if (problem is not null)
            {
                yield return new("privateKey", problem);
            }
            else if (keys.Check(key, secrets.Passphrase) is { } error)
            {
                yield return error;
            }
        }
    }

    // Logins use the stored key without reading it as pasted text again.
    private CredentialSecrets ToStore(CredentialSecrets secrets) =>
        secrets.IsPanelKey ? secrets with { PrivateKey = keys.Create() }
        : secrets.PrivateKey is { } pasted ? secrets with { PrivateKey = PrivateKeyText.Read(pasted).Text }
        : secrets;

    private static string? TooLong(CredentialSecrets secrets) =>
        secrets.Password?.Length > MaxSecretLength ? "password"
        : secrets.PrivateKey?.Length > MaxSecretLength ? "privateKey"
        : secrets.Passphrase?.Length > MaxSecretLength ? "passphrase"
        : secrets.SudoPassword?.Length > MaxSecretLength ? "sudoPassword"
        : null;
}

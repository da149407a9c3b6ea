using System.Collections.Concurrent;
using ClusterPanel.Core;
using ClusterPanel.Core.Access;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Tests.Fakes;

/// <summary>Credentials in memory.</summary>
public sealed class FakeCredentialStore : ICredentialStore
{
    public const string Password = "s3cret-of-ops";

    /// <summary>Creates it, empty or with one credential "ops" with the password <see cref="Password"/>.</summary>
    public FakeCredentialStore(Guid? ops = null)
    {
        if (ops is { } id)
        {
            Stored[id] = (
                new Credential
                {
                    Id = id,
                    Name = "ops",
                    User = "ops",
                    Kind = CredentialKind.Password,
                },
                new CredentialSecrets { Password = Password }
            );
        }
    }

    public ConcurrentDictionary<Guid, (Credential Credential, CredentialSecrets Secrets)> Stored { get; } = new();

    /// <summary>Adds one for a user; there may be several.</summary>
    /// <returns>Its identity.</returns>
    public Guid Add(string user, CredentialKind kind, CredentialSecrets secrets)
    {
        var credential = new Credential
        {
            Name = $"{user}'s login",
            User = user,
            Kind = kind,
        };
        Stored[credential.Id] = (credential, secrets);
        return credential.Id;
    }

    public Task<IReadOnlyList<Credential>> ListAsync(CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyList<Credential>>([
            .. Stored.Values.Select(s => s.Credential).OrderBy(c => c.Name, StringComparer.Ordinal),
        ]);

    public Task AddAsync(Credential credential, CredentialSecrets secrets, AuditEntry entry, CancellationToken cancellationToken)
    {
        if (Stored.Values.Any(s => s.Credential.Name == credential.Name))
        {
            throw new ConflictException($"A credential named {credential.Name} already exists.");
        }

        Stored[credential.Id] = (credential, secrets);
        return Task.CompletedTask;
    }

    public Task UpdateAsync(Credential credential, CredentialSecrets? secrets, AuditEntry entry, CancellationToken cancellationToken)
    {
        Stored[credential.Id] = (credential, secrets ?? Stored[credential.Id].Secrets);
        return Task.CompletedTask;
    }

    public Task DeleteAsync(Guid id, AuditEntry entry, CancellationToken cancellationToken)
    {
        Stored.TryRemove(id, out _);
        return Task.CompletedTask;
    }

    public Task<(Credential Credential, CredentialSecrets Secrets)> OpenAsync(Guid id, CancellationToken cancellationToken) =>
        Task.FromResult(Stored[id]);
}

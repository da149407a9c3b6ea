using System.Security.Cryptography;
using System.Text;
using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.Engine;

/// <summary>Gives the secrets of a cluster's settings their IDs, and opens them. Only a queued plan stores any.</summary>
internal sealed class SettingSecrets(IClusterStore store)
{
    // Not from the content: a preview and its start make different keys, and must have the same plan.
    private const string KeyId = "encryption-key";

    /// <summary>The spec with an ID for each secret, and with the key that it needs. Equal content has the same ID.</summary>
    /// <exception cref="InvalidInputException">A secret has no content, and is not stored either.</exception>
    public async Task<ClusterSpec> IdentifyAsync(Guid clusterId, ClusterSpec spec, CancellationToken cancellationToken)
    {
        var identified = new Dictionary<ClusterSecret, ClusterSecret>();
        foreach (var (field, name, secret) in Given(spec))
        {
            identified[secret] = secret;
            if (secret.Content is { } content)
            {
                // With the name, so that nobody sees which clusters share a password.
                var hash = await store.FingerprintAsync([.. Encoding.UTF8.GetBytes(spec.Name), 0, .. content], cancellationToken);
                identified[secret] = secret with { Id = Convert.ToHexStringLower(hash, 0, 12) };
            }
            else if (!secret.Id.All(char.IsAsciiHexDigit) || await store.OpenSecretAsync(clusterId, secret.Id, cancellationToken) is null)
            {
                throw new InvalidInputException([new FieldError(field, EngineMessages.SecretNotStored(name))]);
            }
        }

        return (spec.EncryptsSecrets ? await WithKeyAsync(clusterId, spec, cancellationToken) : spec) with
        {
            Files = spec.Files?.Select(f => f with { Content = identified[f.Content] }).ToList(),
            Registries = spec.Registries?.Select(r => r.Password is null ? r : r with { Password = identified[r.Password] }).ToList(),
            ImageProxy = spec.ImageProxy is { Password: { } password } proxy
                ? proxy with
                {
                    Password = identified[password],
                }
                : spec.ImageProxy,
        };
    }

    /// <summary>The spec with the cluster's only encryption key, which a stopped change can have made.</summary>
    public async Task<ClusterSpec> WithKeyAsync(Guid clusterId, ClusterSpec spec, CancellationToken cancellationToken)
    {
        var key = await store.OpenSecretAsync(clusterId, KeyId, cancellationToken)
            ?? Encoding.UTF8.GetBytes(Convert.ToBase64String(RandomNumberGenerator.GetBytes(32)));
        return spec with { EncryptionKey = spec.EncryptionKey ?? new(KeyId) { Content = key } };
    }

    /// <summary>An encryption key that masters use. Another stored key keeps its ID, because plans name it.</summary>
    public async Task<ClusterSecret> IdentifyKeyAsync(Guid clusterId, byte[] key, CancellationToken cancellationToken)
    {
        var stored = await store.OpenSecretAsync(clusterId, KeyId, cancellationToken);
        if (stored is null || stored.AsSpan().SequenceEqual(key))
        {
            return new(KeyId) { Content = key };
        }

        return new(Convert.ToHexStringLower(await store.FingerprintAsync(key, cancellationToken), 0, 12)) { Content = key };
    }

    /// <exception cref="ConflictException">It has no content, and is not stored either.</exception>
    public async Task<byte[]> OpenAsync(Guid clusterId, ClusterSecret secret, CancellationToken cancellationToken) =>
        secret.Content
        ?? await store.OpenSecretAsync(clusterId, secret.Id, cancellationToken)
        ?? throw new ConflictException(EngineMessages.SecretNotStored(secret.Id));

    private static IEnumerable<(string Field, string Name, ClusterSecret Secret)> Given(ClusterSpec spec) =>
        (spec.Files ?? [])
            .Select(f => ("files", f.Path, f.Content))
            .Concat((spec.Registries ?? []).Where(r => r.Password is not null).Select(r => ("registries", r.Host, r.Password!)))
            .Concat(spec.ImageProxy is { Password: { } password } proxy ? [("imageProxy", proxy.Url, password)] : []);
}

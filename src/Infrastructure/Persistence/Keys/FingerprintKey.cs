using System.Security.Cryptography;
using ClusterPanel.Infrastructure.Secrets;

namespace ClusterPanel.Infrastructure.Persistence;

/// <summary>The key for hashes of secrets. Viewers see those hashes, and could try passwords against one without a key.</summary>
internal sealed class FingerprintKey(SettingStore settings, SecretProtector protector)
{
    private const string Setting = "fingerprint-key";

    /// <summary>Creates it once. The caller holds the lock of the start.</summary>
    public async Task EnsureAsync(CancellationToken cancellationToken)
    {
        if (await settings.FindAsync(Setting, cancellationToken) is null)
        {
            var encrypted = protector.Protect(SecretKind.FingerprintKey, Guid.Empty, RandomNumberGenerator.GetHexString(64));
            await settings.SaveAsync(Setting, Convert.ToBase64String(encrypted), cancellationToken);
        }
    }

    public async Task<byte[]> HashAsync(byte[] content, CancellationToken cancellationToken)
    {
        var encrypted = Convert.FromBase64String((await settings.FindAsync(Setting, cancellationToken))!);
        return HMACSHA256.HashData(Convert.FromHexString(protector.Unprotect(SecretKind.FingerprintKey, Guid.Empty, encrypted)), content);
    }
}

using System.Text.Json;
using ClusterPanel.Core.Access;
using ClusterPanel.Core.Builds;
using ClusterPanel.Infrastructure.Secrets;

namespace ClusterPanel.Infrastructure.Persistence;

internal sealed class PackageSourceStore(SettingStore settings, SecretProtector secrets) : IPackageSourceStore
{
    private const string Key = "package-sources";
    private const string LookedUpKey = "looked-up-versions";

    public async Task<PackageSources> ReadAsync(CancellationToken cancellationToken) =>
        await settings.FindAsync(Key, cancellationToken) is { } stored
            ? JsonSerializer.Deserialize<PackageSources>(
                secrets.Unprotect(SecretKind.PackageSources, Guid.Empty, Convert.FromBase64String(stored))
            )!
            : new();

    public Task SaveAsync(PackageSources sources, AuditEntry entry, CancellationToken cancellationToken)
    {
        var stored = secrets.Protect(SecretKind.PackageSources, Guid.Empty, JsonSerializer.Serialize(sources));
        return settings.SaveAsync(Key, Convert.ToBase64String(stored), entry, cancellationToken);
    }

    public async Task<IReadOnlyList<SeenVersion>> ReadLookedUpAsync(CancellationToken cancellationToken) =>
        JsonSerializer.Deserialize<List<SeenVersion>>(await settings.FindAsync(LookedUpKey, cancellationToken) ?? "[]")!;

    public Task SaveLookedUpAsync(IReadOnlyList<SeenVersion> versions, CancellationToken cancellationToken) =>
        settings.SaveAsync(LookedUpKey, JsonSerializer.Serialize(versions), cancellationToken);
}

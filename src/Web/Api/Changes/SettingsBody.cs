using System.Text;
using ClusterPanel.Core;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Web.Api.Contracts;

namespace ClusterPanel.Web.Api.Changes;

/// <summary>Reads settings from a request. A missing text becomes an empty one, which Core refuses with its reason.</summary>
internal static class SettingsBody
{
    /// <summary>The settings with the fields that the body has.</summary>
    public static ClusterSettings Apply(ISettingsBody body, ClusterSettings stored) =>
        stored with
        {
            KubeadmConfiguration = body.KubeadmConfiguration ?? stored.KubeadmConfiguration,
            Registries = List("registries", body.Registries, stored.Registries, r => Read(r, stored)),
            ImageProxy = body.ImageProxy is { } proxy ? Read(proxy, stored.ImageProxy) : stored.ImageProxy,
            AuditLog = body.AuditLog is { } audit ? Read(audit, stored.AuditLog ?? new()) : stored.AuditLog,
            EncryptsSecrets = body.EncryptsSecrets ?? stored.EncryptsSecrets,
            WithoutKubeProxy = body.WithoutKubeProxy ?? stored.WithoutKubeProxy,
            WithoutCoreDns = body.WithoutCoreDns ?? stored.WithoutCoreDns,
            Files = List("files", body.Files, stored.Files, f => Read(f, stored)),
            Patches = List("patches", body.Patches, stored.Patches, Read),
        };

    /// <summary>Refuses a null in a list, which the JSON reader allows.</summary>
    public static IReadOnlyList<T>? WithoutNull<T>(string field, IReadOnlyList<T>? items) =>
        items?.Any(i => i is null) == true ? throw new InvalidInputException(field, ApiMessages.NullInList) : items;

    private static IReadOnlyList<T>? List<TGiven, T>(
        string field,
        IReadOnlyList<TGiven>? given,
        IReadOnlyList<T>? stored,
        Func<TGiven, T> read
    ) =>
        WithoutNull(field, given) switch
        {
            null => stored,
            [] => null,
            var items => [.. items.Select(read)],
        };

    private static Registry Read(RegistrySetting registry, ClusterSettings stored) =>
        new(registry.Host ?? "")
        {
            Mirrors = WithoutNull("registries", registry.Mirrors) ?? [],
            Ca = Filled(registry.Ca),
            User = Filled(registry.User),
            Password =
                Filled(registry.Password) is { } password ? ClusterSecret.Of(Encoding.UTF8.GetBytes(password))
                : Filled(registry.User) is null ? null
                : stored.Registries?.FirstOrDefault(r => r.Host == registry.Host)?.Password,
        };

    private static ImageProxy? Read(ImageProxySetting proxy, ImageProxy? stored) =>
        proxy.Url == ""
            ? null
            : new(proxy.Url ?? "")
            {
                User = Filled(proxy.User),
                Password =
                    Filled(proxy.Password) is { } password ? ClusterSecret.Of(Encoding.UTF8.GetBytes(password))
                    : Filled(proxy.User) is not null && stored?.Url == proxy.Url ? stored?.Password
                    : null,
                NoProxy = WithoutNull("imageProxy", proxy.NoProxy) ?? [],
            };

    private static AuditLog? Read(AuditLogSetting audit, AuditLog stored) =>
        audit.Enabled == false
            ? null
            : new()
            {
                Policy = Filled(audit.Policy ?? stored.Policy),
                MaxAgeDays = audit.MaxAgeDays ?? stored.MaxAgeDays,
                MaxBackups = audit.MaxBackups ?? stored.MaxBackups,
                MaxSizeMiB = audit.MaxSizeMiB ?? stored.MaxSizeMiB,
            };

    private static MasterFile Read(FileSetting file, ClusterSettings stored) =>
        new(
            file.Path ?? "",
            (file.Content, file.ContentBase64) switch
            {
                (null, null) => stored.Files?.FirstOrDefault(f => f.Path == file.Path)?.Content ?? new(""),
                ({ } text, null) => ClusterSecret.Of(Encoding.UTF8.GetBytes(text)),
                (null, { } bytes) => ClusterSecret.Of(bytes),
                _ => throw new InvalidInputException("files", ApiMessages.ContentTwice),
            }
        );

    private static KubeadmPatch Read(PatchSetting patch) =>
        new(patch.Target ?? "", patch.Text ?? "") { Type = patch.Type?.ToCore() ?? default, Nodes = WithoutNull("patches", patch.Nodes) };

    private static string? Filled(string? text) => string.IsNullOrEmpty(text) ? null : text;
}

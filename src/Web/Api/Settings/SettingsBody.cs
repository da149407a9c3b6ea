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
        new PartialSettings
        {
            KubeadmConfiguration = body.KubeadmConfiguration,
            Registries = WithoutNull("registries", body.Registries)?.Select(Read).ToList(),
            ImageProxy = body.ImageProxy is { } proxy ? Read(proxy) : null,
            AuditLog = body.AuditLog is { } log ? new(log.Enabled, log.Policy, log.MaxAgeDays, log.MaxBackups, log.MaxSizeMiB) : null,
            EncryptsSecrets = body.EncryptsSecrets,
            Hardening = body.Hardening?.ToCore(),
            WithoutKubeProxy = body.WithoutKubeProxy,
            WithoutCoreDns = body.WithoutCoreDns,
            WorkloadsOnMasters = body.WorkloadsOnMasters,
            LoadBalancerIps = WithoutNull("loadBalancerIps", body.LoadBalancerIps),
            Metrics = body.Metrics,
            Files = WithoutNull("files", body.Files)?.Select(f => (f.Path ?? "", Content(f))).ToList(),
            Patches = WithoutNull("patches", body.Patches)?.Select(Read).ToList(),
        }.ApplyTo(stored);

    /// <summary>Refuses a null in a list, which the JSON reader allows.</summary>
    public static IReadOnlyList<T>? WithoutNull<T>(string field, IReadOnlyList<T>? items) =>
        items?.Any(i => i is null) == true ? throw new InvalidInputException(field, ApiMessages.NullInList) : items;

    private static Registry Read(RegistrySetting registry) =>
        new(registry.Host ?? "")
        {
            Mirrors = WithoutNull("registries", registry.Mirrors) ?? [],
            Ca = registry.Ca,
            User = registry.User,
            Password = Password(registry.Password),
        };

    // An empty URL would remove the proxy, so a missing one becomes a blank.
    private static ImageProxy Read(ImageProxySetting proxy) =>
        new(proxy.Url ?? " ")
        {
            User = proxy.User,
            Password = Password(proxy.Password),
            NoProxy = WithoutNull("imageProxy", proxy.NoProxy) ?? [],
        };

    private static ClusterSecret? Content(FileSetting file) =>
        (file.Content, file.ContentBase64) switch
        {
            (null, null) => null,
            ({ } text, null) => ClusterSecret.Of(Encoding.UTF8.GetBytes(text)),
            (null, { } bytes) => ClusterSecret.Of(bytes),
            _ => throw new InvalidInputException("files", ApiMessages.ContentTwice),
        };

    private static KubeadmPatch Read(PatchSetting patch) =>
        new(patch.Target ?? "", patch.Text ?? "") { Type = patch.Type?.ToCore() ?? default, Nodes = WithoutNull("patches", patch.Nodes) };

    private static ClusterSecret? Password(string? text) =>
        string.IsNullOrEmpty(text) ? null : ClusterSecret.Of(Encoding.UTF8.GetBytes(text));
}

using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Etcd;

namespace ClusterPanel.Core.ClusterFiles;

/// <summary>Converts between a cluster's settings and the fields of a file.</summary>
internal static class FileSettings
{
    /// <summary>
    /// The fields for these settings. Empty patches, files and kubeadm configurations are left out, because edits by hand become such
    /// settings, and the file would then remove them.
    /// </summary>
    public static FileSpec Write(ClusterSettings settings) =>
        new()
        {
            PodSubnet = settings.PodSubnet,
            ServiceSubnet = settings.ServiceSubnet,
            DnsDomain = settings.DnsDomain,
            ApiServerName = settings.ApiServerName,
            VirtualIp = settings.VirtualIp,
            PodInterface = settings.PodInterface,
            PodMtu = settings.PodMtu,
            LoadBalancer = settings.LoadBalancer,
            KubeProxyMode = settings.KubeProxyMode,
            CertificateYears = settings.CertificateYears,
            AllowCgroupV1 = settings.AllowsCgroupV1 ? true : null,
            ExtraSans = settings.ExtraSans,
            EtcdQuotaGiB = settings.EtcdQuotaGiB ?? EtcdQuota.DefaultGiB,
            EncryptsSecrets = settings.EncryptsSecrets,
            WithoutKubeProxy = settings.WithoutKubeProxy ? true : null,
            WithoutCoreDns = settings.WithoutCoreDns ? true : null,
            AuditLog = settings.AuditLog is { } audit
                ? new(true, audit.Policy, audit.MaxAgeDays, audit.MaxBackups, audit.MaxSizeMiB)
                : new(false, null, null, null, null),
            Registries =
            [
                .. (settings.Registries ?? []).Select(
                    (r, i) =>
                        new FileSpec.Registry(r.Host, Some(r.Mirrors), r.Ca, r.User, Name(r.Password, $"env:REGISTRY_PASSWORD_{i + 1}"))
                ),
            ],
            ImageProxy = settings.ImageProxy is { } proxy
                ? new(proxy.Url, proxy.User, Name(proxy.Password, "env:PROXY_PASSWORD"), Some(proxy.NoProxy))
                : null,
            DataDirectory = settings.DataDirectory,
            Files = Some(settings.Files?.Select(f => new FileSpec.File(f.Path, Name(f.Content, $"file:{f.Path.TrimStart('/')}")))),
            Patches = Some(settings.Patches?.Select(p => new FileSpec.Patch(p.Target, p.Type == default ? null : p.Type, p.Nodes, p.Text))),
            KubeadmConfiguration = Filled(settings.KubeadmConfiguration),
        };

    /// <summary>These settings with the file's fields.</summary>
    /// <param name="file">The file.</param>
    /// <param name="basis">What stays if the file leaves it out.</param>
    /// <param name="secrets">The contents of the secrets that it names. Null if the user enters them later, as in the wizard.</param>
    public static ClusterSettings Read(ClusterFile file, ClusterSettings basis, IReadOnlyDictionary<string, byte[]>? secrets)
    {
        var spec = file.Spec;
        return basis with
        {
            PodSubnet = spec.PodSubnet ?? basis.PodSubnet,
            ServiceSubnet = spec.ServiceSubnet ?? basis.ServiceSubnet,
            DnsDomain = spec.DnsDomain ?? basis.DnsDomain,
            ApiServerName = spec.ApiServerName ?? basis.ApiServerName,
            VirtualIp = spec.VirtualIp ?? basis.VirtualIp,
            PodInterface = spec.PodInterface ?? basis.PodInterface,
            PodMtu = spec.PodMtu ?? basis.PodMtu,
            LoadBalancer = spec.LoadBalancer ?? basis.LoadBalancer,
            KubeProxyMode = spec.KubeProxyMode ?? basis.KubeProxyMode,
            CertificateYears = spec.CertificateYears ?? basis.CertificateYears,
            AllowsCgroupV1 = spec.AllowCgroupV1 ?? basis.AllowsCgroupV1,
            ExtraSans = spec.ExtraSans ?? basis.ExtraSans,
            EtcdQuotaGiB =
                spec.EtcdQuotaGiB is { } quota && quota != (basis.EtcdQuotaGiB ?? EtcdQuota.DefaultGiB) ? quota : basis.EtcdQuotaGiB,
            EncryptsSecrets = spec.EncryptsSecrets ?? basis.EncryptsSecrets,
            WithoutKubeProxy = spec.WithoutKubeProxy ?? basis.WithoutKubeProxy,
            WithoutCoreDns = spec.WithoutCoreDns ?? basis.WithoutCoreDns,
            AuditLog = spec.AuditLog is { } audit ? Read(audit, basis.AuditLog ?? new()) : basis.AuditLog,
            Registries = spec.Registries is null ? basis.Registries : Some(spec.Registries.Select(Registry)),
            ImageProxy = spec.ImageProxy is { } proxy ? Proxy(proxy) : basis.ImageProxy,
            DataDirectory = spec.DataDirectory ?? basis.DataDirectory,
            Files = spec.Files is null ? basis.Files : Some(spec.Files.Select(File)),
            Patches = spec.Patches is null
                ? basis.Patches
                : Some(spec.Patches.Select(p => new KubeadmPatch(p.Target, p.Text) { Type = p.Type ?? default, Nodes = p.Nodes })),
            KubeadmConfiguration = Filled(spec.KubeadmConfiguration ?? basis.KubeadmConfiguration),
        };

        Registry Registry(FileSpec.Registry entry, int index)
        {
            var stored = basis.Registries?.FirstOrDefault(r => r.Host == entry.Host)?.Password;
            return new(entry.Host)
            {
                Mirrors = entry.Mirrors ?? [],
                Ca = Filled(entry.Ca),
                User = Filled(entry.User),
                Password = Password($"spec.registries[{index}]", entry.User, entry.PasswordFrom, stored),
            };
        }

        ImageProxy? Proxy(FileSpec.Proxy entry)
        {
            var stored = basis.ImageProxy?.Url == entry.Url ? basis.ImageProxy.Password : null;
            return entry.Url == ""
                ? null
                : new(entry.Url)
                {
                    User = Filled(entry.User),
                    Password = Password("spec.imageProxy", entry.User, entry.PasswordFrom, stored),
                    NoProxy = entry.NoProxy ?? [],
                };
        }

        ClusterSecret? Password(string path, string? user, string? name, ClusterSecret? stored)
        {
            var password = (Filled(user) ?? name) is null ? null : Secret($"{path}.passwordFrom", name, stored);

            // Editors end a file with a line break.
            return password is { Id: "", Content: { } given } ? ClusterSecret.Of([.. given.AsSpan().TrimEnd("\r\n"u8)]) : password;
        }

        MasterFile File(FileSpec.File entry, int index)
        {
            var stored = basis.Files?.FirstOrDefault(f => f.Path == entry.Path)?.Content;
            return new(entry.Path, Secret($"spec.files[{index}].contentFrom", entry.ContentFrom, stored) ?? new(""));
        }

        ClusterSecret? Secret(string path, string? name, ClusterSecret? stored) =>
            name is not null && secrets?.GetValueOrDefault(name) is { } content ? ClusterSecret.Of(content)
            : stored is not null || secrets is null ? stored
            : throw file.Invalid(path, name is null ? ClusterFileMessages.SecretNotNamed : ClusterFileMessages.SecretNotGiven(name));
    }

    /// <summary>The items, or null if there are none.</summary>
    public static IReadOnlyList<T>? Some<T>(IEnumerable<T>? items) => items?.ToList() is [_, ..] list ? list : null;

    private static AuditLog? Read(FileSpec.Audit audit, AuditLog basis) =>
        audit.Enabled == false
            ? null
            : new()
            {
                Policy = Filled(audit.Policy ?? basis.Policy),
                MaxAgeDays = audit.MaxAgeDays ?? basis.MaxAgeDays,
                MaxBackups = audit.MaxBackups ?? basis.MaxBackups,
                MaxSizeMiB = audit.MaxSizeMiB ?? basis.MaxSizeMiB,
            };

    // A stored secret needs no name.
    private static string? Name(ClusterSecret? secret, string proposal) => secret?.Id == "" ? proposal : null;

    private static string? Filled(string? text) => string.IsNullOrEmpty(text) ? null : text;
}

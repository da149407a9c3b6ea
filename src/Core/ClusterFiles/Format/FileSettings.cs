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
            FloatingIp = settings.FloatingIp,
            GatewayIp = settings.GatewayIp,
            EtcdQuotaGiB = settings.EtcdQuotaGiB ?? EtcdQuota.DefaultGiB,
            Hardening = settings.Hardening?.Level ?? HardeningLevel.None,
            EncryptsSecrets = settings.EncryptsSecrets,
            WithoutKubeProxy = settings.WithoutKubeProxy ? true : null,
            WithoutCoreDns = settings.WithoutCoreDns ? true : null,
            WorkloadsOnMasters = settings.WorkloadsOnMasters,
            LoadBalancerIps = settings.LoadBalancerIps,
            Metrics = settings.Metrics ? true : null,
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

    /// <summary>A copy of <paramref name="basis"/> with the file's fields.</summary>
    /// <param name="basis">What stays if the file leaves it out.</param>
    /// <param name="secrets">The contents of the secrets that it names. Null if the user enters them later, as in the wizard.</param>
    /// <param name="hardening">The level of a new cluster whose file has none.</param>
    public static ClusterSettings Read(
        ClusterFile file,
        ClusterSettings basis,
        IReadOnlyDictionary<string, byte[]>? secrets,
        HardeningLevel? hardening = null
    )
    {
        var spec = file.Spec with { Hardening = file.Spec.Hardening ?? hardening };
        var settings = Changeable(spec, name => name is null ? null : secrets?.GetValueOrDefault(name)).ApplyTo(basis);
        if (secrets is not null)
        {
            ThrowIfSecretIsMissing(file, settings);
        }

        return settings with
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
            FloatingIp = Filled(spec.FloatingIp ?? basis.FloatingIp),
            GatewayIp = Filled(spec.GatewayIp ?? basis.GatewayIp),
            EtcdQuotaGiB =
                spec.EtcdQuotaGiB is { } quota && quota != (basis.EtcdQuotaGiB ?? EtcdQuota.DefaultGiB) ? quota : basis.EtcdQuotaGiB,
            DataDirectory = spec.DataDirectory ?? basis.DataDirectory,
        };
    }

    /// <summary>The items, or null if there are none.</summary>
    public static IReadOnlyList<T>? Some<T>(IEnumerable<T>? items) => items?.ToList() is [_, ..] list ? list : null;

    private static PartialSettings Changeable(FileSpec spec, Func<string?, byte[]?> content)
    {
        return new()
        {
            KubeadmConfiguration = spec.KubeadmConfiguration,
            Patches = spec.Patches?.Select(p => new KubeadmPatch(p.Target, p.Text) { Type = p.Type ?? default, Nodes = p.Nodes }).ToList(),
            WithoutKubeProxy = spec.WithoutKubeProxy,
            WithoutCoreDns = spec.WithoutCoreDns,
            WorkloadsOnMasters = spec.WorkloadsOnMasters,
            LoadBalancerIps = spec.LoadBalancerIps,
            Metrics = spec.Metrics,
            Files = spec.Files?.Select(f => (f.Path, content(f.ContentFrom) is { } given ? ClusterSecret.Of(given) : null)).ToList(),
            AuditLog = spec.AuditLog,
            Hardening = spec.Hardening,
            EncryptsSecrets = spec.EncryptsSecrets,
            Registries = spec
                .Registries?.Select(r => new Registry(r.Host)
                {
                    Mirrors = r.Mirrors ?? [],
                    Ca = r.Ca,
                    User = r.User,
                    Password = Password(r.PasswordFrom),
                })
                .ToList(),
            ImageProxy = spec.ImageProxy is { } proxy
                ? new(proxy.Url)
                {
                    User = proxy.User,
                    Password = Password(proxy.PasswordFrom),
                    NoProxy = proxy.NoProxy ?? [],
                }
                : null,
        };

        // Editors end a file with a line break.
        ClusterSecret? Password(string? name) =>
            content(name) is { } given ? ClusterSecret.Of([.. given.AsSpan().TrimEnd("\r\n"u8)]) : null;
    }

    // Only here can the error name the line of the file.
    private static void ThrowIfSecretIsMissing(ClusterFile file, ClusterSettings merged)
    {
        foreach (var (i, entry) in (file.Spec.Registries ?? []).Index())
        {
            if (merged.Registries![i] is { Password: null } registry && (registry.User ?? entry.PasswordFrom) is not null)
            {
                throw Missing($"spec.registries[{i}].passwordFrom", entry.PasswordFrom);
            }
        }

        if (
            file.Spec.ImageProxy is { } given
            && merged.ImageProxy is { Password: null } proxy
            && (proxy.User ?? given.PasswordFrom) is not null
        )
        {
            throw Missing("spec.imageProxy.passwordFrom", given.PasswordFrom);
        }

        foreach (var (i, entry) in (file.Spec.Files ?? []).Index())
        {
            if (merged.Files![i].Content is { Id: "", Content: null })
            {
                throw Missing($"spec.files[{i}].contentFrom", entry.ContentFrom);
            }
        }

        Exception Missing(string path, string? name) =>
            file.Invalid(path, name is null ? ClusterFileMessages.SecretNotNamed : ClusterFileMessages.SecretNotGiven(name));
    }

    // A stored secret needs no name.
    private static string? Name(ClusterSecret? secret, string proposal) => secret?.Id == "" ? proposal : null;

    private static string? Filled(string? text) => string.IsNullOrEmpty(text) ? null : text;
}

namespace ClusterPanel.Web.Api.Contracts;

/// <summary>The settings that a running cluster can change, without secrets. You can edit this object and send it back.</summary>
/// <param name="Revision">Changes with the settings.</param>
/// <param name="KubeadmConfiguration">Your own kubeadm configuration. Empty if there is none.</param>
/// <param name="Registries">Container registries.</param>
/// <param name="ImageProxy">The proxy for image pulls. Its url is empty if there is none.</param>
/// <param name="AuditLog">The audit log of the API servers.</param>
/// <param name="EncryptsSecrets">True if Secrets are encrypted in etcd with the panel's key.</param>
/// <param name="Hardening">The secure settings beneath your own.</param>
/// <param name="WithoutKubeProxy">True if the cluster has no kube-proxy.</param>
/// <param name="WithoutCoreDns">True if the cluster has no CoreDNS.</param>
/// <param name="WorkloadsOnMasters">True if masters also run ordinary pods.</param>
/// <param name="LoadBalancerIps">Ranges of free addresses for LoadBalancer Services, such as 10.0.0.200-10.0.0.220.</param>
/// <param name="Metrics">True if a Prometheus in the cluster can scrape the control plane, kube-proxy and the gateway.</param>
/// <param name="Files">Files on every master.</param>
/// <param name="Patches">Patches, in order.</param>
internal sealed record ClusterSettingsAnswer(
    string Revision,
    string KubeadmConfiguration,
    IReadOnlyList<RegistrySetting> Registries,
    ImageProxySetting ImageProxy,
    AuditLogSetting AuditLog,
    bool EncryptsSecrets,
    HardeningLevel Hardening,
    bool WithoutKubeProxy,
    bool WithoutCoreDns,
    bool WorkloadsOnMasters,
    IReadOnlyList<string> LoadBalancerIps,
    bool Metrics,
    IReadOnlyList<FileSetting> Files,
    IReadOnlyList<PatchSetting> Patches
)
{
    public static ClusterSettingsAnswer Of(Core.Clusters.ClusterSettings settings)
    {
        var audit = settings.AuditLog ?? new();
        return new(
            Core.Kubeadm.SettingsDifference.Revision(settings),
            settings.KubeadmConfiguration ?? "",
            [.. (settings.Registries ?? []).Select(r => new RegistrySetting(r.Host, r.Mirrors, r.Ca, r.User, null))],
            new(settings.ImageProxy?.Url ?? "", settings.ImageProxy?.User, null, settings.ImageProxy?.NoProxy ?? []),
            new(settings.AuditLog is not null, audit.Policy ?? "", audit.MaxAgeDays, audit.MaxBackups, audit.MaxSizeMiB),
            settings.EncryptsSecrets,
            settings.Hardening?.Level.ToContract() ?? HardeningLevel.None,
            settings.WithoutKubeProxy,
            settings.WithoutCoreDns,
            settings.WorkloadsOnMasters,
            settings.LoadBalancerIps ?? [],
            settings.Metrics,
            [.. (settings.Files ?? []).Select(f => new FileSetting(f.Path, null, null))],
            [.. (settings.Patches ?? []).Select(p => new PatchSetting(p.Target, p.Text, p.Type.ToContract(), p.Nodes))]
        );
    }
}

/// <summary>How nodes reach a container registry. A mirror that needs a CA or a password has an entry of its own.</summary>
/// <param name="Host">Its name as in images, such as docker.io or registry.example.com:5000.</param>
/// <param name="Mirrors">URLs that are asked first, in this order.</param>
/// <param name="Ca">Certificates of its CA as PEM.</param>
/// <param name="User">The user. Without one, the stored password is removed.</param>
/// <param name="Password">Never returned. Default: the stored one of this host.</param>
internal sealed record RegistrySetting(string? Host, IReadOnlyList<string>? Mirrors, string? Ca, string? User, string? Password);

/// <summary>The HTTP proxy through which nodes pull images.</summary>
/// <param name="Url">Its URL without a login, such as http://proxy.example.com:3128. Empty for no proxy.</param>
/// <param name="User">The user. Without one, the stored password is removed.</param>
/// <param name="Password">Never returned. Default: the stored one of this URL.</param>
/// <param name="NoProxy">Names, domains and networks that nodes reach directly, besides those of the cluster.</param>
internal sealed record ImageProxySetting(string? Url, string? User, string? Password, IReadOnlyList<string>? NoProxy);

/// <summary>The audit log of the API servers. An omitted limit or policy stays as it is.</summary>
/// <param name="Enabled">False to switch it off. Default: true.</param>
/// <param name="Policy">The audit policy as YAML. Empty for the panel's.</param>
/// <param name="MaxAgeDays">How long old files are kept.</param>
/// <param name="MaxBackups">How many old files are kept.</param>
/// <param name="MaxSizeMiB">The size at which a new file begins.</param>
internal sealed record AuditLogSetting(bool? Enabled, string? Policy, int? MaxAgeDays, int? MaxBackups, int? MaxSizeMiB);

/// <summary>A file on every master. Without content, it keeps the stored one of this path.</summary>
/// <param name="Path">Its absolute path.</param>
/// <param name="Content">Its text. Never returned.</param>
/// <param name="ContentBase64">Its bytes, instead of a text. Never returned.</param>
internal sealed record FileSetting(string? Path, string? Content, byte[]? ContentBase64);

/// <summary>A patch for an object that kubeadm writes.</summary>
/// <param name="Target">The object, such as kubeletconfiguration, kube-apiserver or corednsdeployment.</param>
/// <param name="Text">YAML or JSON, without secrets.</param>
/// <param name="Type">Strategic, Merge or Json. Default: Strategic.</param>
/// <param name="Nodes">Names of the nodes that get it. Default: all, also those that join later.</param>
internal sealed record PatchSetting(string? Target, string? Text, PatchType? Type, IReadOnlyList<string>? Nodes);

/// <summary>The types of kubectl patch.</summary>
internal enum PatchType
{
    Strategic,
    Merge,
    Json,
}

/// <summary>How far a cluster is hardened.</summary>
internal enum HardeningLevel
{
    None,
    Standard,
    Strict,
}

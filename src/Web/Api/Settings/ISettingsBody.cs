using ClusterPanel.Web.Api.Contracts;

namespace ClusterPanel.Web.Api.Changes;

/// <summary>The fields that a creation and a change of settings share.</summary>
internal interface ISettingsBody
{
    string? KubeadmConfiguration { get; }
    IReadOnlyList<RegistrySetting>? Registries { get; }
    ImageProxySetting? ImageProxy { get; }
    AuditLogSetting? AuditLog { get; }
    bool? EncryptsSecrets { get; }
    HardeningLevel? Hardening { get; }
    bool? WithoutKubeProxy { get; }
    bool? WithoutCoreDns { get; }
    bool? WorkloadsOnMasters { get; }
    IReadOnlyList<string>? LoadBalancerIps { get; }
    bool? Metrics { get; }
    IReadOnlyList<FileSetting>? Files { get; }
    IReadOnlyList<PatchSetting>? Patches { get; }
}

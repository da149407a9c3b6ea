using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Web.Api.Contracts;

namespace ClusterPanel.Web.Api.Changes;

/// <summary>New settings. An omitted field stays as it is, and a list replaces the whole stored one.</summary>
/// <param name="PlanHash">hash from the dry run. Required unless dryRun=true.</param>
/// <param name="Revision">revision of the settings that you have read. The panel then refuses to overwrite later ones.</param>
/// <param name="KubeadmConfiguration">Your whole kubeadm configuration, without secrets. An empty text removes it.</param>
/// <param name="Registries">Mirrors, CAs and passwords of container registries, for all nodes.</param>
/// <param name="ImageProxy">The HTTP proxy through which nodes pull images.</param>
/// <param name="AuditLog">The audit log of the API servers.</param>
/// <param name="EncryptsSecrets">True to encrypt Secrets in etcd with a key that the panel makes.</param>
/// <param name="Hardening">None, Standard or Strict. It switches on auditLog and encryptsSecrets unless the request has them.</param>
/// <param name="WithoutKubeProxy">True if your pod network replaces kube-proxy.</param>
/// <param name="WithoutCoreDns">True if you install your own cluster DNS.</param>
/// <param name="WorkloadsOnMasters">True if masters also run ordinary pods.</param>
/// <param name="LoadBalancerIps">Ranges of free addresses for LoadBalancer Services, such as 10.0.0.200-10.0.0.220.</param>
/// <param name="Metrics">True if a Prometheus in the cluster can scrape the control plane, kube-proxy and the gateway.</param>
/// <param name="Files">Files that every master gets. They are stored encrypted.</param>
/// <param name="Patches">Patches for what kubeadm writes, in order. They also give single nodes other settings of kubelet.</param>
/// <param name="Revert">IDs of the edits by hand to undo. The others become settings.</param>
/// <param name="Accept">Names of the risks that you accept, such as IDs of edits by hand, also in the dry run.</param>
internal sealed record NewClusterSettings(
    string? PlanHash,
    string? Revision,
    string? KubeadmConfiguration,
    IReadOnlyList<RegistrySetting>? Registries,
    ImageProxySetting? ImageProxy,
    AuditLogSetting? AuditLog,
    bool? EncryptsSecrets,
    Contracts.HardeningLevel? Hardening,
    bool? WithoutKubeProxy,
    bool? WithoutCoreDns,
    bool? WorkloadsOnMasters,
    IReadOnlyList<string>? LoadBalancerIps,
    bool? Metrics,
    IReadOnlyList<FileSetting>? Files,
    IReadOnlyList<PatchSetting>? Patches,
    IReadOnlyList<string>? Revert,
    IReadOnlyList<string>? Accept
) : IChangeBody, ISettingsBody;

internal sealed class ChangeSettingsApi() : ChangeApi<NewClusterSettings>("/settings", "Change settings, and keep or revert edits by hand")
{
    protected override ClusterChange Change(Cluster cluster, NewClusterSettings body) =>
        new ChangeSettings(cluster.Id, SettingsBody.Apply(body, cluster.Spec))
        {
            Revision = body.Revision ?? SettingsDifference.Revision(cluster.Spec),
            Revert = SettingsBody.WithoutNull("revert", body.Revert) ?? [],
            Accepted = body.Accept ?? [],
        };
}

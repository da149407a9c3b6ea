using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;

namespace ClusterPanel.Core.Steps;

/// <summary>Writes the quota to kubeadm's ConfigMap, which joins and upgrades read.</summary>
internal sealed class UpdateEtcdQuotaConfiguration : IStep
{
    private const string Read = $"""{KubeadmText.Kubectl} -n kube-system get configmap kubeadm-config -o""";

    private static readonly CheckCommand HasQuota = new("configuration");
    private static readonly ChangeCommand WriteConfiguration = new("write-configuration");

    public string Key => "etcd-quota-configuration";

    public Message Title => EtcdStepMessages.UpdateEtcdQuotaConfigurationTitle;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target)
    {
        var rewrite = EtcdText.RewriteQuota(EtcdQuota.Argument(input.Spec.EtcdQuotaGiB ?? EtcdQuota.DefaultGiB));
        return
        [
            ApiReady.Plan(input.Spec),
            HasQuota.Plan(
                EtcdStepMessages.CheckConfiguredQuota,
                ShellScript.Text("quota-configuration-state", ("REWRITE", rewrite), ("READ", Read))
            ),
            WriteConfiguration.Plan(
                EtcdStepMessages.WriteConfiguredQuota,
                ShellScript.Text("write-quota-configuration", ("REWRITE", rewrite), ("READ", Read), ("KUBECTL", KubeadmText.Kubectl))
            ),
        ];
    }

    public async Task RunAsync(StepContext context)
    {
        await context.UntilAsync(ApiReady.ForOwn, ApiReady.Check);
        await context.EnsureAsync(HasQuota, WriteConfiguration);
    }
}

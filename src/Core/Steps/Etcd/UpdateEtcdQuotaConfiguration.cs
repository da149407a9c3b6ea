using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;

namespace ClusterPanel.Core.Steps;

/// <summary>Writes the quota to kubeadm's ConfigMap, which joins and upgrades read.</summary>
public sealed class UpdateEtcdQuotaConfiguration : IStep
{
    private const string Right = "right";
    private const string Read = $"""{KubeadmText.Kubectl} -n kube-system get configmap kubeadm-config -o""";

    /// <inheritdoc/>
    public string Key => "etcd-quota-configuration";

    /// <inheritdoc/>
    public Message Title => EtcdStepMessages.UpdateEtcdQuotaConfigurationTitle;

    /// <inheritdoc/>
    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target)
    {
        var rewrite = EtcdText.RewriteQuota(EtcdQuota.Argument(input.Spec.EtcdQuotaGiB ?? EtcdQuota.DefaultGiB));
        return
        [
            ApiReady.Command(input.Spec.ApiServerPort, onControlPlane: false),
            PlannedCommand.Read(
                "configuration",
                EtcdStepMessages.CheckConfiguredQuota,
                ShellScript.Text("quota-configuration-state", ("REWRITE", rewrite), ("READ", Read))
            ),
            PlannedCommand.Change(
                "write-configuration",
                EtcdStepMessages.WriteConfiguredQuota,
                ShellScript.Text("write-quota-configuration", ("REWRITE", rewrite), ("READ", Read), ("KUBECTL", KubeadmText.Kubectl))
            ),
        ];
    }

    /// <inheritdoc/>
    public async Task RunAsync(StepContext context, CancellationToken cancellationToken)
    {
        await context.UntilAsync(ApiReady.ForOwn, ApiReady.Key, cancellationToken);
        await CheckChangeVerify.RunAsync(context, "configuration", Right, "write-configuration", cancellationToken);
    }
}

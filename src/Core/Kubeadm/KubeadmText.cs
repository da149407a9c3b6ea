using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Runtime;

namespace ClusterPanel.Core.Kubeadm;

/// <summary>Shell commands for kubeadm that several steps use.</summary>
public static class KubeadmText
{
    /// <summary>kubectl with the admin kubeconfig. For masters.</summary>
    public const string Kubectl = "kubectl --kubeconfig /etc/kubernetes/admin.conf --request-timeout=20s";

    /// <summary>A script about a Node, which has the arguments <c>KUBECTL</c> and <c>NODE</c> besides these.</summary>
    public static string NodeScript(string name, ClusterMember node, params (string, object)[] arguments) =>
        ShellScript.Text(name, [("KUBECTL", Kubectl), ("NODE", node.NodeName), .. arguments]);

    /// <summary>
    /// The arguments of <c>kubeadm upgrade</c>. kubeadm must not renew certificates, because its own would only be valid for a year.
    /// </summary>
    /// <param name="spec">The cluster in its new version.</param>
    /// <param name="isFirst">True for the first master, where kubeadm also upgrades the cluster's own objects.</param>
    /// <remarks>
    /// "apply" first creates a Job. From 1.30 to 1.35, kubeadm gives up if it takes more than 15 s, as on a busy cluster
    /// (https://github.com/kubernetes/kubeadm/issues/3282). Earlier versions fail if they cannot delete it. The panel checks the nodes
    /// itself, and kubeadm still logs the failure as a warning. It leaves plugins of CoreDNS that it does not know as they are.
    /// </remarks>
    public static string Upgrade(ClusterSpec spec, bool isFirst)
    {
        // Only kubeadm 1.32 and 1.33 refuse old kernels, and no upgrade can skip them. An upgrade check warns instead.
        var ignored = (isFirst, KubeadmApi.AllowsCgroupV1(spec) || spec.Version.Release.OldestKernel is not null) switch
        {
            (true, true) => " --ignore-preflight-errors=CreateJob,CoreDNSUnsupportedPlugins,SystemVerification",
            (true, false) => " --ignore-preflight-errors=CreateJob,CoreDNSUnsupportedPlugins",
            (false, true) => " --ignore-preflight-errors=SystemVerification",
            _ => "",
        };
        // kubeadm checks whether it can migrate CoreDNS even if there is none.
        ignored += isFirst && spec.WithoutCoreDns ? ",CoreDNSMigration" : "";
        // The flag includes release candidates.
        var unstable = spec.Version.PreRelease.Length > 0 ? " --allow-experimental-upgrades" : "";
        // Earlier versions skip an add-on without its ConfigMap.
        var skipped = spec.Version.IsAtLeast(1, 32) ? KubeadmAddOn.SkipArgument(spec) : "";
        return (isFirst ? $"apply {spec.Version} --yes{unstable}" : "node") + " --certificate-renewal=false" + skipped + ignored;
    }

    /// <summary>
    /// Undoes an incomplete init or join on this host. <c>kubeadm reset</c> would also delete the owner's files in the same folders.
    /// </summary>
    public static string Undo(ClusterSpec spec) => ShellScript.Text("undo-kubeadm", ("END_PODS", ContainerRuntimes.Of(spec).EndPods));
}

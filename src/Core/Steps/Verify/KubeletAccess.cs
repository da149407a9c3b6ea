using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// The rights of API servers to use kubelets, without which <c>kubectl logs</c> and <c>kubectl exec</c> fail. They follow from the
/// organization in the API server's client certificate. kubeadm omits it in its patches since May 2026, and binds a role to the
/// certificate's name when it creates or upgrades a cluster, but not when a master joins.
/// </summary>
/// <remarks>Source: https://github.com/kubernetes/kubernetes/pull/138957</remarks>
internal static class KubeletAccess
{
    /// <summary>Creates the binding of kubeadm.</summary>
    public static string Grant { get; } = ShellScript.Text("allow-kubelet-access", ("KUBECTL", KubeadmText.Kubectl));

    /// <summary>
    /// A command that succeeds if a master lacks the rights. It changes nothing, and fails if the API does not respond.
    /// </summary>
    public static string IsMissing { get; } = ShellScript.Text("kubelet-access-missing", ("KUBECTL", KubeadmText.Kubectl));

    /// <summary>Reads a line of the log of a master's own etcd. On masters, kubectl uses their own API server.</summary>
    public static string ReadLog(ClusterMember master) => KubeadmText.NodeScript("read-pod-log", master);

    /// <summary>A script for a master that tries the way from its API server to kubelets, in background jobs.</summary>
    public static string Probe(ClusterSpec spec, params IEnumerable<string> nodes) =>
        ShellScript.Text("probe-kubelets", ("PORT", spec.ApiServerPort), ("NODES", string.Join(' ', nodes)));
}

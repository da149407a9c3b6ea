using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Runtime;

namespace ClusterPanel.Core.Kubeadm;

/// <summary>The version of kubeadm's configuration API for a Kubernetes version.</summary>
public static class KubeadmApi
{
    /// <summary>kubeadm's preflight error for a kubeconfig of kubelet that already exists.</summary>
    internal const string KubeletKubeconfigExists = "FileAvailable--etc-kubernetes-kubelet.conf";

    /// <summary>The newest API that the version supports.</summary>
    public static string For(KubernetesVersion version) => "kubeadm.k8s.io/" + version.Release.KubeadmApi;

    /// <summary>True if kubeadm's configuration can set the validity of certificates (<c>certificateValidityPeriod</c>).</summary>
    public static bool KnowsValidity(KubernetesVersion version) => IsV1Beta4(version);

    /// <summary>True if kubelet and kubeadm need a setting to accept cgroup v1.</summary>
    internal static bool AllowsCgroupV1(ClusterSpec spec) =>
        spec.AllowsCgroupV1 && spec.Version.Release.Cgroups == CgroupSupport.V1IfAllowed;

    /// <summary>How a node registers. kubelet gets its name as a flag, so that it keeps it when the hostname changes.</summary>
    /// <param name="joins">False for the first master.</param>
    internal static string NodeRegistration(ClusterSpec spec, ClusterMember member, bool joins) =>
        $"""
            nodeRegistration:
              name: "{member.NodeName}"
              criSocket: "{ContainerRuntimes.Of(spec).Socket(spec.Version)}"
            {IgnoredErrors(spec, member, joins)}{Taints(member)}{ExtraArgs(
                spec.Version,
                "kubeletExtraArgs",
                ("node-ip", member.Address),
                ("hostname-override", member.NodeName)
            )}
            """;

    /// <summary>Additional arguments: the entries of a map, or the items of a list from v1beta4 on.</summary>
    internal static string ExtraArgs(KubernetesVersion version, string field, params (string Name, string Value)[] arguments) =>
        $"  {field}:"
        + string.Concat(
            arguments.Select(a =>
                IsV1Beta4(version) ? $"\n    - name: {a.Name}\n      value: \"{a.Value}\"" : $"\n    {a.Name}: \"{a.Value}\""
            )
        );

    // On a master, kubeadm must accept an etcd directory that is not empty. It can be a separate disk with lost+found, or contain the
    // directory of another etcd. The steps check that it contains no member. A joining node already has kubelet's kubeconfig if the panel
    // creates the certificates. SystemVerification reports cgroup v1.
    private static string IgnoredErrors(ClusterSpec spec, ClusterMember member, bool joins)
    {
        List<string> errors = [];
        if (member.Role == NodeRole.ControlPlane)
        {
            errors.Add("DirAvailable--var-lib-etcd");
        }

        // The owner can have static pods of their own.
        if (joins)
        {
            errors.Add("DirAvailable--etc-kubernetes-manifests");
        }

        if (joins && !KnowsValidity(spec.Version))
        {
            errors.Add(KubeletKubeconfigExists);
        }

        if (AllowsCgroupV1(spec))
        {
            errors.Add("SystemVerification");
        }

        return errors.Count == 0 ? "" : "  ignorePreflightErrors:\n" + string.Concat(errors.Select(e => $"    - \"{e}\"\n"));
    }

    // A worker registers with its taints, so that no other pod starts there first. On masters, this list would replace kubeadm's own taint.
    private static string Taints(ClusterMember member)
    {
        var taints = member.Role == NodeRole.Worker ? NodeLabels.Read(member.Labels).Where(l => l.Effect is not null && !l.IsRemoved) : [];
        var text = string.Concat(taints.Select(t => $"    - key: \"{t.Key}\"\n      value: \"{t.Value}\"\n      effect: \"{t.Effect}\"\n"));
        return text.Length == 0 ? "" : $"  taints:\n{text}";
    }

    /// <summary>True if arguments are lists, and can occur several times.</summary>
    internal static bool IsV1Beta4(KubernetesVersion version) => version.Release.KubeadmApi == "v1beta4";
}

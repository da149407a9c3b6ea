using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Checks;

/// <summary>Rules that apply both to new hosts and before upgrades. Only the advice differs.</summary>
internal static class NodeRules
{
    /// <summary>Whether the kubelet of a version still starts on a host that has cgroup v1.</summary>
    public static Finding CgroupV1(
        Finding found,
        KubernetesVersion version,
        bool isAllowed,
        (Message Allowed, Message NotAllowed, Message Removed) advice
    ) =>
        version.Release.Cgroups switch
        {
            CgroupSupport.V1IfAllowed => isAllowed ? found.Warns(advice.Allowed) : found.Fails(advice.NotAllowed),
            CgroupSupport.OnlyV2 => found.Fails(advice.Removed),
            _ => found,
        };

    /// <summary>The kernel without which the kubeadm of a version does not let the host join. Null if it accepts the host's.</summary>
    public static Version? MissingKernel(HostFacts facts, KubernetesVersion version) =>
        version.Release.OldestKernel is { } oldest && facts.HasKernelBefore(oldest) ? oldest : null;

    /// <summary>The disk of a directory, in MiB. Directories with equal numbers are on the same disk.</summary>
    public static (long Free, long Size) DiskOf(HostFacts facts, string path) =>
        (facts.FreeMiB.GetValueOrDefault(path), facts.SizeMiB.GetValueOrDefault(path));
}

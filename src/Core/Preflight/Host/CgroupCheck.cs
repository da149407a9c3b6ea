using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Preflight;

/// <summary>Checks that kubelet starts with the host's version of cgroup.</summary>
internal sealed record CgroupCheck() : PreflightCheck("cgroup")
{
    // https://kubernetes.io/docs/concepts/architecture/cgroups/#requirements. Red Hat has added what is missing to the kernel of RHEL 8.
    private static readonly Version OldestKernel = new(5, 8);
    private const string KernelOfRhel8 = ".el8";

    public override Finding Judge(PreflightSubject subject)
    {
        var (facts, version) = (subject.Facts, subject.Package.Manifest.Version);
        if (facts.CgroupVersion == 2)
        {
            return version.Release.Cgroups == CgroupSupport.OnlyV1
                ? Found("v2").Fails(PreflightMessages.KubeletNeedsCgroupV1(version))
                : Found("v2");
        }

        var way = WayToV2(facts);
        var advice = (
            PreflightMessages.CgroupV1Allowed(way),
            PreflightMessages.CgroupV1NotAllowed(version, way),
            PreflightMessages.CgroupV1NotSupported(version, way)
        );
        return NodeRules.CgroupV1(Found("v1"), version, subject.Request.Settings.AllowsCgroupV1, advice);
    }

    /// <summary>A sentence for users if some nodes of a cluster have cgroup v1 and others v2. Null otherwise.</summary>
    /// <param name="members">The members of the cluster.</param>
    /// <param name="inventory">Hosts with their facts.</param>
    public static Message? Mixed(IEnumerable<ClusterMember> members, IEnumerable<Host> inventory)
    {
        var hosts = members.Join(inventory, m => m.HostId, h => h.Id, (_, h) => h).ToLookup(h => h.Facts?.CgroupVersion);
        return hosts[1].Any() && hosts[2].Any() ? PreflightMessages.CgroupsDiffer(hosts[1]) : null;
    }

    private static Message WayToV2(HostFacts facts) =>
        IsTooOld(facts) ? PreflightMessages.KernelWithoutCgroupV2(facts.Kernel, OldestKernel)
        : facts.Commands.Contains("grubby") ? PreflightMessages.CgroupV2WithGrubby
        : facts.Commands.Contains("update-grub") ? PreflightMessages.CgroupV2WithUpdateGrub
        : PreflightMessages.CgroupV2WithAnotherBootLoader;

    private static bool IsTooOld(HostFacts facts) =>
        !facts.Kernel.Contains(KernelOfRhel8, StringComparison.Ordinal) && facts.HasKernelBefore(OldestKernel);
}

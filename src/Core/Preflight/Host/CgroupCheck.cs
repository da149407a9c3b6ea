using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Preflight;

/// <summary>Checks that kubelet starts with the host's version of cgroup.</summary>
internal sealed class CgroupCheck : IPreflightCheck
{
    public Message Why => ReasonMessages.Cgroup;

    public Message Title => PreflightMessages.CgroupCheckTitle;

    // https://kubernetes.io/docs/concepts/architecture/cgroups/#requirements. Red Hat has added what is missing to the kernel of RHEL 8.
    private static readonly Version OldestKernel = new(5, 8);
    private const string KernelOfRhel8 = ".el8";

    public CheckResult Judge(PreflightSubject subject)
    {
        var (facts, version) = (subject.Facts, subject.Package.Manifest.Version);
        return (facts.CgroupVersion, version.Release.Cgroups) switch
        {
            (2, CgroupSupport.OnlyV1) => new(Verdict.Failed, "v2", PreflightMessages.KubeletNeedsCgroupV1(version)),
            (2, _) => new(Verdict.Ok, "v2"),
            (_, CgroupSupport.OnlyV2) => new(Verdict.Failed, "v1", PreflightMessages.CgroupV1NotSupported(version, WayToV2(facts))),
            (_, CgroupSupport.V1IfAllowed) => subject.Request.Settings.AllowsCgroupV1
                ? new(Verdict.Warning, "v1", PreflightMessages.CgroupV1Allowed(WayToV2(facts)))
                : new(Verdict.Failed, "v1", PreflightMessages.CgroupV1NotAllowed(version, WayToV2(facts))),
            _ => new(Verdict.Ok, "v1"),
        };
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

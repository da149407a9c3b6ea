using ClusterPanel.Core.Checks;

namespace ClusterPanel.Core.Preflight;

/// <summary>Checks that systemd supports transient units with custom names, and that kubeadm and Calico accept the kernel.</summary>
internal sealed record OperatingSystemCheck() : PreflightCheck("system")
{
    // The version of RHEL 7. The panel uses no newer features.
    private const int OldestSystemd = 219;

    // The kernel of RHEL 8, the oldest distribution in Calico's system requirements.
    private static readonly Version OldestForCalico = new(4, 18);

    public override Finding Judge(PreflightSubject subject)
    {
        var (facts, version) = (subject.Facts, subject.Package.Manifest.Version);
        var limit = version.Release.OldestKernel is { } kernel ? $"systemd {OldestSystemd}, Linux {kernel}" : $"systemd {OldestSystemd}";
        if (facts.SystemdVersion < OldestSystemd)
        {
            return Found(facts.OperatingSystem, limit).Fails(PreflightMessages.SystemdTooOld(OldestSystemd, facts.SystemdVersion));
        }

        if (NodeRules.MissingKernel(facts, version) is { } oldest)
        {
            return Found($"Linux {facts.Kernel}", limit).Fails(PreflightMessages.KernelRefused(version, oldest));
        }

        return facts.HasKernelBefore(OldestForCalico) && subject.PodNetwork() is { NeedsRecentHost: true }
            ? Found($"Linux {facts.Kernel}", limit).Warns(PreflightMessages.CalicoNeedsKernel)
            : Found(facts.OperatingSystem, limit);
    }
}

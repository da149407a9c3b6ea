using ClusterPanel.Core.Checks;

namespace ClusterPanel.Core.Preflight;

/// <summary>Checks that systemd supports transient units with custom names, and that kubeadm accepts the kernel.</summary>
internal sealed class OperatingSystemCheck : IPreflightCheck
{
    public Message Why => ReasonMessages.OperatingSystem;

    public Message Title => PreflightMessages.OperatingSystemCheckTitle;

    // The version of RHEL 7. The panel uses no newer features.
    private const int OldestSystemd = 219;

    public Message Limit(PreflightSubject subject) =>
        subject.Package.Manifest.Version.Release.OldestKernel is { } kernel
            ? $"systemd {OldestSystemd}, Linux {kernel}"
            : $"systemd {OldestSystemd}";

    public CheckResult Judge(PreflightSubject subject)
    {
        var (facts, version) = (subject.Facts, subject.Package.Manifest.Version);
        if (facts.SystemdVersion < OldestSystemd)
        {
            return new(Verdict.Failed, facts.OperatingSystem, PreflightMessages.SystemdTooOld(OldestSystemd, facts.SystemdVersion));
        }

        return version.Release.OldestKernel is { } oldest && facts.HasKernelBefore(oldest)
            ? new(Verdict.Failed, $"Linux {facts.Kernel}", PreflightMessages.KernelRefused(version, oldest))
            : new(Verdict.Ok, facts.OperatingSystem);
    }
}

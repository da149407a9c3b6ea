using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Core.Preflight;

/// <summary>Names SELinux, AppArmor and fapolicyd, which stay on, and what they would keep containers from doing.</summary>
internal sealed record SecurityModuleCheck() : PreflightCheck("selinux-apparmor")
{
    // https://github.com/containerd/containerd/pull/14590
    private static readonly Version CorrectedProfile = new(2, 3, 8);

    public override Finding Judge(PreflightSubject subject)
    {
        var modules = subject.Facts.Guards.Where(g => !HostGuards.IsFirewall(g)).ToList();
        var found = Found(modules.Count == 0 ? PreflightMessages.Off : Message.Join(", ", modules.Select(PreflightMessages.Guard)));
        return Warnings(subject.Facts, subject.Package.Manifest).ToList() is [_, ..] warnings
            ? found.Warns(Message.Join(" ", warnings))
            : found;
    }

    private static IEnumerable<Message> Warnings(HostFacts facts, PackageManifest package)
    {
        // https://github.com/rancher/rke2/issues/2848
        if (facts.Guards.Contains(HostGuards.Fapolicyd))
        {
            yield return PreflightMessages.FapolicydBlocks;
        }

        if (!facts.Guards.Contains(HostGuards.AppArmor) || package.Runtime != RuntimeKind.Containerd)
        {
            yield break;
        }

        // containerd 1.5 to 1.6.16 fail without this program: https://github.com/containerd/containerd/pull/8086
        if (!facts.Commands.Contains("apparmor_parser"))
        {
            yield return PreflightMessages.AppArmorWithoutParser;
        }
        else if (ChecksSignals(facts) && !AllowsSignals(facts, package))
        {
            yield return PreflightMessages.AppArmorDeniesSignals(CorrectedProfile);
        }
    }

    private static bool ChecksSignals(HostFacts facts) =>
        facts.OperatingSystem.StartsWith("Ubuntu", StringComparison.Ordinal) && !facts.HasKernelBefore(new(6, 17));

    // A host keeps the containerd that it has.
    private static bool AllowsSignals(HostFacts facts, PackageManifest package)
    {
        var version = facts.Runtimes.FirstOrDefault(r => r.Program == "containerd")?.Version ?? package.ContainerdVersion;
        return Version.TryParse(version?.TrimStart('v').Split('-', '+', '~')[0], out var number) && number >= CorrectedProfile;
    }
}

using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Core.Preflight;

/// <summary>Names SELinux, AppArmor and fapolicyd, which stay on, and what they would keep containers from doing.</summary>
internal sealed record SecurityModuleCheck() : PreflightCheck("selinux-apparmor")
{
    public override Finding Judge(PreflightSubject subject)
    {
        var modules = subject.Facts.Guards.Where(g => !HostGuards.IsFirewall(g)).ToList();
        var found = Found(modules.Count == 0 ? PreflightMessages.Off : Message.Join(", ", modules.Select(PreflightMessages.Guard)));
        return Warnings(subject.Facts, subject.Package.Manifest.Runtime).ToList() is [_, ..] warnings
            ? found.Warns(Message.Join(" ", warnings))
            : found;
    }

    private static IEnumerable<Message> Warnings(HostFacts facts, RuntimeKind runtime)
    {
        // https://github.com/rancher/rke2/issues/2848
        if (facts.Guards.Contains(HostGuards.Fapolicyd))
        {
            yield return PreflightMessages.FapolicydBlocks;
        }

        if (!facts.Guards.Contains(HostGuards.AppArmor) || runtime != RuntimeKind.Containerd)
        {
            yield break;
        }

        // containerd 1.5 to 1.6.16 fail without this program: https://github.com/containerd/containerd/pull/8086
        if (!facts.Commands.Contains("apparmor_parser"))
        {
            yield return PreflightMessages.AppArmorWithoutParser;
        }
        else if (facts.OperatingSystem.StartsWith("Ubuntu", StringComparison.Ordinal) && !facts.HasKernelBefore(new(6, 17)))
        {
            yield return PreflightMessages.AppArmorDeniesSignals;
        }
    }
}

using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Core.Preflight;

/// <summary>Names SELinux and AppArmor, which stay on, and what containerd needs for AppArmor.</summary>
internal sealed record SecurityModuleCheck() : PreflightCheck("selinux-apparmor")
{
    public override Finding Judge(PreflightSubject subject)
    {
        var modules = subject.Facts.Guards.Where(g => !HostGuards.IsFirewall(g)).ToList();
        if (modules.Count == 0)
        {
            return Found(PreflightMessages.Off);
        }

        // containerd 1.5 to 1.6.16 fail without this program: https://github.com/containerd/containerd/pull/8086
        var isProgramMissing =
            modules.Contains(HostGuards.AppArmor)
            && subject.Package.Manifest.Runtime == RuntimeKind.Containerd
            && !subject.Facts.Commands.Contains("apparmor_parser");
        return isProgramMissing
            ? Found(HostGuards.AppArmor).Warns(PreflightMessages.AppArmorWithoutParser)
            : Found(Message.Join(", ", modules.Select(PreflightMessages.Guard)));
    }
}

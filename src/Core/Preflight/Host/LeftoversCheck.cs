using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Preflight;

/// <summary>Checks that the host has no other Kubernetes installation, no other owner and no panel.</summary>
internal sealed record LeftoversCheck() : PreflightCheck("leftovers")
{
    public override Finding Judge(PreflightSubject subject)
    {
        if (subject.Facts.Owner is { } owner)
        {
            return Found(PreflightMessages.Owned).Fails(PreflightMessages.HostOwned(owner));
        }

        // Both keep their files in /var/lib/clusterpanel, which is deleted when the host leaves the cluster.
        if (subject.Facts.Leftovers.Contains(HostFactsScript.InstalledPanel))
        {
            return Found(PreflightMessages.Panel).Fails(HostStepMessages.PanelInstalled);
        }

        return subject.Facts.Leftovers.Count == 0
            ? Found(PreflightMessages.None)
            : Found(subject.Facts.Leftovers[0]).Fails(PreflightMessages.LeftoversFound(subject.Facts.Leftovers));
    }
}

using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Preflight;

/// <summary>Checks that the host has no other Kubernetes installation, no other owner and no panel.</summary>
internal sealed class LeftoversCheck : IPreflightCheck
{
    public Message Why => ReasonMessages.Leftovers;

    public Message Title => PreflightMessages.LeftoversCheckTitle;

    public CheckResult Judge(PreflightSubject subject)
    {
        if (subject.Facts.Owner is { } owner)
        {
            return new(Verdict.Failed, "owned", PreflightMessages.HostOwned(owner));
        }

        // Both keep their files in /var/lib/clusterpanel, which is deleted when the host leaves the cluster.
        if (subject.Facts.Leftovers.Contains(HostFactsScript.InstalledPanel))
        {
            return new(Verdict.Failed, "a panel", HostStepMessages.PanelInstalled);
        }

        return subject.Facts.Leftovers.Count == 0
            ? new(Verdict.Ok, "none")
            : new(Verdict.Failed, subject.Facts.Leftovers[0], PreflightMessages.LeftoversFound(subject.Facts.Leftovers));
    }
}

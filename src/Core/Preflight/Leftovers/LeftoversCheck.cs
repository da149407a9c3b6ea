using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Preflight;

/// <summary>Checks that the host has no other Kubernetes installation, no other owner and no panel's data in the way.</summary>
internal sealed record LeftoversCheck() : PreflightCheck("leftovers")
{
    public override Finding Judge(PreflightSubject subject)
    {
        if (subject.Facts.Owner is { } owner)
        {
            return Offer(
                subject,
                Found(PreflightMessages.Owned),
                PreflightMessages.HostOwned(owner),
                FixMessages.RemovalOfferedToAdministrators
            );
        }

        // Root runs files of /var/lib/clusterpanel, and it is deleted when the host leaves the cluster.
        if (subject.Facts.Leftovers.Contains(HostFactsScript.InstalledPanel))
        {
            return Found(PreflightMessages.Panel).Fails(HostStepMessages.PanelInstalled);
        }

        return subject.Facts.Leftovers.Count == 0
            ? Found(PreflightMessages.None)
            : Offer(
                subject,
                Found(subject.Facts.Leftovers[0]),
                PreflightMessages.LeftoversFound(subject.Facts.Leftovers),
                FixMessages.RemovalOffered
            );
    }

    public override IEnumerable<HostFix> Fixes(Host host, HostFacts facts) =>
        EarlierKubernetes.IsOn(facts) && !facts.Leftovers.Contains(HostFactsScript.InstalledPanel)
            ? [EarlierKubernetes.Removal(facts)]
            : [];

    // Not for a master that is to replace itself, but was not reinstalled.
    private Finding Offer(PreflightSubject subject, Finding found, Message advice, Message offer) =>
        subject.Request.Existing?.Holds(subject.Host.Id) != true && Fixes(subject.Host, subject.Facts).ToList() is [_] fixes
            ? found.Fails(advice + " " + offer).Offers(fixes)
            : found.Fails(advice);
}

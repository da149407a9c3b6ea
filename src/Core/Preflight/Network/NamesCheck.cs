using ClusterPanel.Core.Checks;

namespace ClusterPanel.Core.Preflight;

/// <summary>Checks that the cluster's names will resolve to the addresses that the panel writes to <c>/etc/hosts</c>.</summary>
internal sealed class NamesCheck : IPreflightCheck
{
    public Message Why => ReasonMessages.Names;

    public Message Title => PreflightMessages.NamesCheckTitle;

    public CheckResult Judge(PreflightSubject subject)
    {
        var network = subject.Network;
        if (network.OtherNames.Count > 0)
        {
            return new(Verdict.Warning, network.OtherNames[0], PreflightMessages.NamesTaken(network.OtherNames));
        }

        return network.NameSources.FirstOrDefault(s => s is "files" or "dns") == "dns"
            ? new(Verdict.Warning, "DNS first", PreflightMessages.NamesFromDns)
            : new(Verdict.Ok, "free");
    }
}

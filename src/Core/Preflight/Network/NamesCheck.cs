using ClusterPanel.Core.Checks;

namespace ClusterPanel.Core.Preflight;

/// <summary>Checks that the cluster's names will resolve to the addresses that the panel writes to <c>/etc/hosts</c>.</summary>
internal sealed record NamesCheck() : PreflightCheck("names")
{
    public override Finding Judge(PreflightSubject subject)
    {
        var network = subject.Network;
        if (network.OtherNames.Count > 0)
        {
            return Found(network.OtherNames[0]).Warns(PreflightMessages.NamesTaken(network.OtherNames));
        }

        return network.NameSources.FirstOrDefault(s => s is "files" or "dns") == "dns"
            ? Found(PreflightMessages.DnsFirst).Warns(PreflightMessages.NamesFromDns)
            : Found(PreflightMessages.Free);
    }
}

using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Preflight;

/// <summary>Checks that the host reaches the ports that nodes of its role need on the other hosts.</summary>
internal sealed record ConnectionsCheck() : PreflightCheck("connections")
{
    public override Finding Judge(PreflightSubject subject)
    {
        var blocked = subject
            .Network.Blocked.Select(b => b.Split(':'))
            .Where(p => p.Length == 2)
            .GroupBy(p => p[0], p => p[1])
            .ToDictionary(g => g.Key, g => string.Join(", ", g));

        // A host that the panel does not reach has an error of its own.
        var others = subject
            .Others.Where(o => blocked.Count > 0 && o is { Facts: not null, LastError: null })
            .Select(o => (Host: o, Address: ClusterMember.AddressOf(o, subject.Request) ?? ""))
            .Where(o => blocked.ContainsKey(o.Address))
            .ToList();
        var missed = subject.Request.Members.Where(m => blocked.ContainsKey(m.Address)).ToList();
        var down = missed.Where(m => subject.DownMembers.Contains(m.HostId)).ToList();
        List<string> found =
        [
            .. others.Select(o => $"{o.Host.Name} ({o.Address}: {blocked[o.Address]})"),
            .. missed.Except(down).Select(m => $"{m.HostName} ({blocked[m.Address]})"),
        ];
        if (found.Count == 0)
        {
            return down.Count > 0 ? Found(PreflightMessages.OpenExceptDown(down))
                : subject.Network.TriedPorts ? Found(PreflightMessages.Open)
                : Skipped(PreflightMessages.NotTried);
        }

        // The deployment opens the ports in firewalls that it knows, and a single member must not keep hosts from joining.
        var isFailure = others.Any(o => !o.Host.Facts!.Guards.Any(HostGuards.IsFirewall));
        if (!isFailure && others.Count == found.Count)
        {
            return Found(found[0]).Warns(PreflightMessages.PortsOpenedLater(found));
        }

        // The advice is no part of the cause, from which programs have the codes that they accept.
        var finding = Found(found[0]).FailsOrWarns(isFailure, PreflightMessages.PortsBlocked(found));
        return finding with
        {
            Cause = finding.Cause,
            Fix = PreflightMessages.PortsBlocked(found) + " " + FirewallCheck.PortsToOpen(subject),
        };
    }
}

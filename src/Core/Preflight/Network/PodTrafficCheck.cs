using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Preflight;

/// <summary>Checks that the kernel does not drop the packets of pods and of other nodes.</summary>
internal sealed class PodTrafficCheck : IPreflightCheck
{
    public Message Why => ReasonMessages.PodTraffic;

    public Message Title => PreflightMessages.PodTrafficCheckTitle;

    public CheckResult Judge(PreflightSubject subject)
    {
        if (subject.Network.DropsForwarded)
        {
            return new(Verdict.Warning, "FORWARD DROP", PreflightMessages.ForwardedDropped);
        }

        // firewalld and ufw can have such tables, and the deployment opens them.
        if (subject.Network.DroppingTables is [var table, ..] && !subject.Facts.Guards.Any(HostGuards.IsFirewall))
        {
            return new(Verdict.Warning, table, PreflightMessages.ForwardedDroppedByTable(table, subject.Request.Settings.PodSubnet));
        }

        // Packets from other networks arrive at the node's address, and their replies take the default route. If that is another interface,
        // the kernel drops such packets in strict mode (RFC 3704).
        var (address, route) = (ClusterMember.AddressOf(subject.Host, subject.Request), subject.Facts.DefaultInterface);
        var own = ClusterMember.AddressesOf(subject.Facts).Where(a => a.Address == address).Select(a => a.Interface).FirstOrDefault();
        return own is not null && route.Length > 0 && own != route && subject.Network.StrictInterfaces.Contains(own)
            ? new(Verdict.Warning, "rp_filter = 1", PreflightMessages.SourcesFiltered(own, route)) { Commands = [Loosen(own)] }
            : new(Verdict.Ok, "accepted");
    }

    public IEnumerable<HostFix> Fixes(Host host, HostFacts facts) =>
        ClusterMember.AddressesOf(facts).Select(a => a.Interface).Distinct().Select(Loosen);

    // Now, and at every boot.
    private static HostFix Loosen(string device)
    {
        var setting = $"net/ipv4/conf/{device}/rp_filter";
        var (now, boot) = (ShellText.Quote($"/proc/sys/{setting}"), ShellText.Quote($"/etc/sysctl.d/zz-clusterpanel-{device}.conf"));
        return new HostFix($"echo {ShellText.Quote($"{setting}=2")} > {boot}\necho 2 > {now}", $"rm -f {boot}\necho 1 > {now}");
    }
}

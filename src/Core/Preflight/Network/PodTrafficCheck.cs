using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Preflight;

/// <summary>Checks that the kernel does not drop the packets of pods and of other nodes.</summary>
internal sealed record PodTrafficCheck() : PreflightCheck("pod-traffic")
{
    public override Finding Judge(PreflightSubject subject)
    {
        if (subject.Network.DropsForwarded)
        {
            return Found("FORWARD DROP").Warns(PreflightMessages.ForwardedDropped);
        }

        // firewalld and ufw can have such tables, and the deployment opens them.
        if (subject.Network.DroppingTables is [var table, ..] && !subject.Facts.Guards.Any(HostGuards.IsFirewall))
        {
            return Found(table).Warns(PreflightMessages.ForwardedDroppedByTable(table, subject.Request.Settings.PodSubnet));
        }

        // Packets from other networks arrive at the node's address, and their replies take the default route. If that is another interface,
        // the kernel drops such packets in strict mode (RFC 3704).
        var (address, route) = (ClusterMember.AddressOf(subject.Host, subject.Request), subject.Facts.DefaultInterface);
        var own = ClusterMember.AddressesOf(subject.Facts).Where(a => a.Address == address).Select(a => a.Interface).FirstOrDefault();
        return own is not null && route.Length > 0 && own != route && subject.Network.StrictInterfaces.Contains(own)
            ? Found("rp_filter = 1").Warns(PreflightMessages.SourcesFiltered(own, route)).Offers([Loosen(own)])
            : Found(PreflightMessages.Accepted);
    }

    public override IEnumerable<HostFix> Fixes(Host host, HostFacts facts) =>
        ClusterMember.AddressesOf(facts).Select(a => a.Interface).Distinct().Select(Loosen);

    private static HostFix Loosen(string device)
    {
        var setting = $"net/ipv4/conf/{device}/rp_filter";
        var (now, boot) = (ShellText.Quote($"/proc/sys/{setting}"), ShellText.Quote($"/etc/sysctl.d/zz-clusterpanel-{device}.conf"));
        return new(
            ShellScript.Text("loosen-source-filter", ("SETTING", ShellText.Quote($"{setting}=2")), ("BOOT", boot), ("NOW", now)),
            ShellScript.Text("restore-source-filter", ("BOOT", boot), ("NOW", now))
        );
    }
}

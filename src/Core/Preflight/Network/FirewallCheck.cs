using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.PodNetworks;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Preflight;

/// <summary>Names the host's firewall, and what the deployment opens in it.</summary>
internal sealed record FirewallCheck() : PreflightCheck("firewall")
{
    public override Finding Judge(PreflightSubject subject)
    {
        var firewalls = subject.Facts.Guards.Where(HostGuards.IsFirewall).ToList();
        if (firewalls.Count == 0)
        {
            return Found(PreflightMessages.Off);
        }

        var package = subject.Package.Manifest;
        var network = PodNetworkRules.Choose(package, subject.Request.CniManifest) is { } path
            ? PodNetworkManifest.Of(package, path)
            : null;
        var opened = PreflightMessages.FirewallOpened(
            OpenFirewall.Ports(subject.Role, Clusters.ClusterSpec.DefaultApiServerPort, network),
            subject.Request.Settings.PodSubnet
        );
        return Found(string.Join(", ", firewalls))
            .Warns(network?.Network is null ? opened + " " + PreflightMessages.PodNetworkPortsUnknown : opened);
    }
}

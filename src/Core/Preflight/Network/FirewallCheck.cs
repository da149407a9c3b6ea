using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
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

        var opened = PreflightMessages.FirewallOpened(Ports(subject, subject.Role), subject.Request.Settings.PodSubnet);
        return Found(Message.Join(", ", firewalls.Select(PreflightMessages.Guard))).Warns(WithUnknownPorts(subject, opened));
    }

    /// <summary>Everything that a firewall between the hosts must accept, also what preflight cannot try, such as UDP.</summary>
    public static Message PortsToOpen(PreflightSubject subject) =>
        WithUnknownPorts(subject, PreflightMessages.PortsToOpen(Ports(subject, NodeRole.ControlPlane), Ports(subject, NodeRole.Worker)));

    private static IReadOnlyList<string> Ports(PreflightSubject subject, NodeRole role) =>
        OpenFirewall.Ports(
            role,
            Clusters.ClusterSpec.DefaultApiServerPort,
            subject.Request.Settings,
            subject.PodNetwork(),
            Traefik.RunsOn(subject.Request, subject.Package, role)
        );

    private static Message WithUnknownPorts(PreflightSubject subject, Message known) =>
        subject.PodNetwork()?.Network is null ? known + " " + PreflightMessages.PodNetworkPortsUnknown : known;
}

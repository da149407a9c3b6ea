using System.Text.RegularExpressions;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>What a node sees of an address that is to be a <see cref="SharedIp"/>.</summary>
/// <param name="Interface">The interface with the node's own address.</param>
/// <param name="IsInSubnet">True if the address is one for hosts in a subnet of that interface.</param>
/// <param name="UsedBy">The line of a <see cref="Responder"/>, or the node's hostname if it has it itself. Null if it is free.</param>
/// <param name="RouterIdIn">A file of the owner's keepalived with the same router ID, or null.</param>
internal sealed record FloatingIpUse(string Interface, bool IsInSubnet, string? UsedBy, string? RouterIdIn)
{
    private const int LongestText = 200;

    /// <summary>True if the node already shares the address.</summary>
    public bool IsOurs { get; init; }

    /// <summary>True if its keepalived runs for the address, too.</summary>
    public bool IsRunning { get; init; }

    public bool HasFirewall { get; init; }

    /// <summary>The node's processor, as <c>uname -m</c> prints it. The scripts of earlier plans do not say.</summary>
    public string? Machine { get; init; }

    /// <summary>The other machine that answers for the address, or null.</summary>
    public Responder? Responder => Responder.Parse(UsedBy);

    /// <summary>True if the node has the address itself, because it shares it.</summary>
    public bool HoldsAsMember => IsOurs && UsedBy is not null && Responder is null;

    public static string Script(SharedIp ip, ClusterSettings settings, string nodeAddress) =>
        ShellScript.Text(
            "floating-ip-use",
            ("NAME", ip.Name),
            ("ADDRESS", ip.AddressIn(settings)!),
            ("OWN", nodeAddress),
            ("ROUTER_ID", ip.RouterId(ip.AddressIn(settings)!))
        );

    /// <exception cref="HostAnswerException">The output is invalid.</exception>
    public static FloatingIpUse Parse(string hostName, CommandResult result) =>
        HostAnswer.Read(hostName, FloatingIpMessages.Answer, result.Output, output =>
        {
            var lines = HostAnswer.Lines(output);
            return new FloatingIpUse(First("interface") ?? "", lines["subnet"].Any(), First("used"), First("router-id"))
            {
                IsOurs = lines["ours"].Any(),
                IsRunning = lines["runs"].Any(),
                HasFirewall = lines["firewall"].Any(),
                Machine = First("machine"),
            };

            string? First(string key) =>
                lines[key].Select(v => result.Redactor.Clean(HostAnswer.Text(key, v, LongestText))).FirstOrDefault();
        });

    /// <summary>Why the node cannot share the cluster's address, or null.</summary>
    /// <param name="ip">Which address.</param>
    /// <param name="settings">The cluster's settings with that address.</param>
    /// <param name="node">The node's name.</param>
    /// <param name="mayRespond">True if the caller decides whose response is acceptable.</param>
    public Message? Obstacle(SharedIp ip, ClusterSettings settings, string node, bool mayRespond)
    {
        var address = ip.AddressIn(settings)!;
        return this switch
        {
            { Machine: { } machine } when BundledPrograms.Keepalived.For(machine) is null => FloatingIpMessages.ProgramMissing(machine),
            { IsInSubnet: false } => FloatingIpMessages.OtherSubnet(address, node, Interface),
            { UsedBy: { } user } when !mayRespond => FloatingIpMessages.InUse(address, Responder?.NameAmong([]) ?? user),
            { RouterIdIn: { } file } => FloatingIpMessages.RouterIdTaken(node, ip.RouterId(address), file),
            // Flannel prefers a permanent address to one from DHCP (compareAddrs in its pkg/ip/iface.go).
            _ when settings.PodInterface is { } names && Regex.IsMatch(Interface, names, RegexOptions.NonBacktracking) =>
                FloatingIpMessages.PodNetworkCouldTakeIt(node, Interface),
            _ => null,
        };
    }
}

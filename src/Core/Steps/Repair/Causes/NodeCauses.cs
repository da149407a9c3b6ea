using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Networking;
using ClusterPanel.Core.Pki;
using ClusterPanel.Core.Runtime;

namespace ClusterPanel.Core.Steps;

/// <summary>The part of a node's reading that finds why it does not work, or would not after a restart.</summary>
internal static class NodeCauses
{
    private const string Forwarding = "net.ipv4.ip_forward";
    private const string Bridges = "net.bridge.bridge-nf-call-iptables";
    private const int LongestText = 400;

    public static string Script(ClusterSpec spec, ClusterMember member)
    {
        string[] parts =
        [
            ShellScript.Text(
                "node-settings",
                ("ADDRESS", member.Address),
                ("NODE", member.NodeName),
                ("PODS", spec.PodSubnet),
                // What replaces kube-proxy can do without it, and so can some pod networks.
                ("SYSCTLS", spec.WithoutKubeProxy || spec.Adopted is not null ? Forwarding : $"{Forwarding} {Bridges}")
            ),
            spec.Adopted is null ? ContainerRuntimes.Of(spec).Health(spec) : "",
            ExitsScript(spec, member),
        ];
        return string.Join('\n', parts.Where(p => p.Length > 0));
    }

    public static string AddressScript(ClusterMember member) =>
        ShellScript.Text("environment") + "\n" + ShellScript.Text("other-addresses", ("ADDRESS", member.Address));

    public static string ExitsScript(ClusterSpec spec, ClusterMember member) =>
        ShellScript.Text(
            "node-exits",
            ("RUNTIME", ContainerRuntimes.Of(spec).Unit),
            ("PROGRAM", ContainerRuntimes.Of(spec).Unit + "d*"),
            ("STATIC_PODS", member.Role == NodeRole.ControlPlane ? string.Join(' ', RenewableCertificate.Components) : "")
        );

    /// <summary>In the order in which one can cause the next.</summary>
    public static IReadOnlyList<ProgramExit> Exits(ClusterSpec spec, ClusterMember member, ILookup<string, string> lines) =>
        [
            .. from program in (string[])[ContainerRuntimes.Of(spec).Unit, "kubelet", .. RenewableCertificate.Components]
            from line in lines["exits"].Select(l => l.Split(' ', 2)).Where(w => w[0] == program).Take(1)
            select new ProgramExit(member, program, Text(line.ElementAtOrDefault(1) ?? "")),
        ];

    /// <summary>The addresses of a host that has lost the one of its node. Otherwise empty.</summary>
    public static IReadOnlyList<string> OtherAddresses(ILookup<string, string> lines) =>
        [.. lines["addresses"].Take(1).SelectMany(l => l.Split(' ')).Where(Ipv4Networks.IsIPv4)];

    public static IEnumerable<(NodeFaults Fault, Message Text)> Faults(ClusterSpec spec, ClusterMember node, ILookup<string, string> lines)
    {
        if (lines["addresses"].Any())
        {
            yield return (NodeFaults.Address, CauseMessages.AddressGone(node.Address));
        }

        foreach (var name in lines["hostname"].Take(1))
        {
            yield return (NodeFaults.Hostname, CauseMessages.HostnameChanged(Text(name)));
        }

        if (lines["swap"].Any())
        {
            yield return (NodeFaults.Swap, CauseMessages.SwapOn);
        }

        // Another tool can have put the plugins where its containerd looks for them.
        foreach (var what in lines["containerd"].Where(w => w != "plugins" || spec.OtherMaker is null).Take(1))
        {
            yield return (
                NodeFaults.Containerd,
                what switch
                {
                    "cri" => CauseMessages.CriDisabled,
                    "cgroups" => CauseMessages.CgroupDriverDiffers,
                    _ => CauseMessages.PluginsElsewhere,
                }
            );
        }

        foreach (var image in lines["pause"].Take(1))
        {
            yield return (NodeFaults.Containerd, CauseMessages.SandboxImageMissing(Text(image)));
        }

        foreach (var words in lines["sysctl"].Select(l => l.Split(' ', 2)).Where(w => w[0] is Forwarding or Bridges).Take(2))
        {
            var text = words[0] == Forwarding ? CauseMessages.ForwardingOff : CauseMessages.BridgesUnfiltered;
            yield return (NodeFaults.Kernel, words is [_, var file] ? text + " " + CauseMessages.FileSetsIt(Text(file)) : text);
        }

        // Other tools open firewalls in other ways.
        if (spec.OtherMaker is not null)
        {
            yield break;
        }

        foreach (var name in lines["firewall"].Take(1))
        {
            yield return (NodeFaults.Firewall, CauseMessages.FirewallClosed(Text(name)));
        }

        // The panel does not know the rules of the owner's pod network.
        if (lines["forward"].Any() && !spec.HasOwnNetwork)
        {
            yield return (NodeFaults.Forwarding, CauseMessages.ForwardingDropped);
        }
    }

    private static string Text(string value) => HostAnswer.Text(CauseMessages.Cause, value, LongestText);
}

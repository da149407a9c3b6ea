using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Networking;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// The host has its node's address. Certificates and etcd contain that address, so only a rebuild gives the node another.
/// </summary>
internal sealed class NodeAddressPart : SettingPart
{
    public override string Key => "node-address";

    public override Message Name => NodePartMessages.NodeAddress;

    /// <summary>A script for <see cref="ParseOthers"/>.</summary>
    public static string ListOthers(ClusterMember node) =>
        ShellScript.Text("environment") + "\n" + ShellScript.Text("other-addresses", ("ADDRESS", node.Address));

    /// <summary>The addresses of a host that has lost the one of its node. Otherwise empty.</summary>
    public static IReadOnlyList<string> ParseOthers(string output) =>
        [.. HostAnswer.Lines(output)["addresses"].Take(1).SelectMany(l => l.Split(' ')).Where(Ipv4Networks.IsIPv4)];

    public override bool IsOn(ClusterSpec spec, ClusterMember node) => true;

    public override string Test(ClusterSpec spec, ClusterMember node) => ShellScript.Text("test-node-address", ("ADDRESS", node.Address));

    public override PartFault? Explain(string word, string details) =>
        word == "gone" ? new(CauseMessages.AddressGone(details)) { NeedsRebuild = true } : null;
}

using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>The kernel forwards the packets of pods, and filters those on bridges. Every repair sets that.</summary>
internal sealed class KernelPart : SettingPart
{
    private const string Forwarding = "net.ipv4.ip_forward";
    private const string Bridges = "net.bridge.bridge-nf-call-iptables";

    public override string Key => "kernel";

    public override Message Name => NodePartMessages.Kernel;

    public override bool IsOn(ClusterSpec spec, ClusterMember node) => true;

    // What replaces kube-proxy can do without the filter, and so can some pod networks.
    public override string Test(ClusterSpec spec, ClusterMember node) =>
        ShellScript.Text(
            "test-kernel",
            ("SYSCTLS", spec.WithoutKubeProxy || spec.Adopted is not null ? Forwarding : $"{Forwarding} {Bridges}")
        );

    public override PartFault? Explain(string word, string details)
    {
        if (word is not (Forwarding or Bridges))
        {
            return null;
        }

        var text = word == Forwarding ? CauseMessages.ForwardingOff : CauseMessages.BridgesUnfiltered;
        return new(details.Length > 0 ? text + " " + CauseMessages.FileSetsIt(details) : text);
    }

    // A repair does not edit the owner's file that sets it at the next boot.
    public override Message Warning(IReadOnlyList<FailedPart> failed) =>
        Message.Join(" ", failed.Select(f => CauseMessages.OnNode(f.Node.NodeName, f.Fault.Text)));
}

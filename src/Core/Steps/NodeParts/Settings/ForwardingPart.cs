using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>The chain FORWARD of iptables lets the packets of pods pass.</summary>
internal sealed class ForwardingPart : SettingPart
{
    public override string Key => "forwarding";

    public override Message Name => NodePartMessages.Forwarding;

    public override IStep Correction => new AcceptPodPackets();

    // The panel does not know the rules of the owner's pod network, or of another tool.
    public override bool IsOn(ClusterSpec spec, ClusterMember node) => spec is { OtherMaker: null, HasOwnNetwork: false };

    public override string Test(ClusterSpec spec, ClusterMember node) => ShellScript.Text("test-forwarding", ("PODS", spec.PodSubnet));

    public override PartFault? Explain(string word, string details) => word == "dropped" ? new(CauseMessages.ForwardingDropped) : null;
}

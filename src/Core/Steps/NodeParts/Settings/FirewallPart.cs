using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>A firewall that is on has the cluster's rules.</summary>
internal sealed class FirewallPart : SettingPart
{
    public override string Key => "firewall";

    public override Message Name => NodePartMessages.Firewall;

    public override IStep Correction => new OpenFirewall();

    // Other tools open firewalls in other ways.
    public override bool IsOn(ClusterSpec spec, ClusterMember node) => spec.OtherMaker is null;

    public override string Test(ClusterSpec spec, ClusterMember node) => ShellScript.Text("test-firewall", ("PODS", spec.PodSubnet));

    public override PartFault? Explain(string word, string details) => word == "closed" ? new(CauseMessages.FirewallClosed(details)) : null;
}

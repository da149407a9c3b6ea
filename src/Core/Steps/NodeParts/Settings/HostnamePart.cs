using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>kubelet would keep the name of its Node at its next start.</summary>
internal sealed class HostnamePart : SettingPart
{
    public override string Key => "hostname";

    public override Message Name => NodePartMessages.Hostname;

    public override IStep Correction => new KeepNodeName();

    public override bool ShowsAtNextStart => true;

    public override bool IsOn(ClusterSpec spec, ClusterMember node) => true;

    public override string Test(ClusterSpec spec, ClusterMember node) => ShellScript.Text("test-hostname", ("NODE", node.NodeName));

    public override PartFault? Explain(string word, string details) =>
        word == "changed" ? new(CauseMessages.HostnameChanged(details)) : null;
}

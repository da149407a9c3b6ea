using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>kubelet can read the files in which it keeps its state. A power cut can damage them, and kubelet then exits.</summary>
internal sealed class KubeletStatePart : SettingPart
{
    public override string Key => "kubelet-state";

    public override Message Name => NodePartMessages.KubeletState;

    public override IStep Correction => new SetKubeletStateAside();

    public override bool IsOn(ClusterSpec spec, ClusterMember node) => true;

    public override string Test(ClusterSpec spec, ClusterMember node) => ShellScript.Text("test-kubelet-state");

    public override PartFault? Explain(string word, string details) =>
        word == "damaged" ? new(NodePartMessages.KubeletStateDamaged(details)) { Subject = details } : null;

    public override Message Warning(IReadOnlyList<FailedPart> failed) =>
        RepairMessages.KubeletStateSetAside(failed.Select(f => f.Node.NodeName).Distinct());
}

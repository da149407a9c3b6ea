using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>Swap is off, unless kubelet is set to start with it.</summary>
internal sealed class SwapPart : SettingPart
{
    public override string Key => "swap";

    public override Message Name => NodePartMessages.Swap;

    public override IStep Correction => new DisableSwap();

    public override bool ShowsAtNextStart => true;

    public override bool IsOn(ClusterSpec spec, ClusterMember node) => true;

    public override string Test(ClusterSpec spec, ClusterMember node) => ShellScript.Text("test-swap");

    public override PartFault? Explain(string word, string details) => word == "on" ? new(CauseMessages.SwapOn) : null;

    public override Message Warning(IReadOnlyList<FailedPart> failed) => RepairMessages.FstabEdited(failed.Select(f => f.Node.NodeName));
}

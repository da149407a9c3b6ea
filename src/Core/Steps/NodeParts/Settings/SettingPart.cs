using ClusterPanel.Core.Engine;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// A setting of the host that its node needs. Its test only reads, so one failure counts, as configuration drift. Its remedy is a step
/// that a repair plans only for the nodes that fail.
/// </summary>
internal abstract class SettingPart : NodePart
{
    public sealed override bool HasRemedy => false;

    /// <summary>Null if every repair corrects the setting, or if none can.</summary>
    public virtual IStep? Correction => null;

    /// <summary>True if running pods notice nothing until a pod or kubelet starts again.</summary>
    public virtual bool ShowsAtNextStart => false;

    /// <summary>What the plan of a repair says about the nodes that fail, such as the owner's file that it edits.</summary>
    public virtual Message? Warning(IReadOnlyList<FailedPart> failed) => null;
}

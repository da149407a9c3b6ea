using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Runtime;

namespace ClusterPanel.Core.Steps;

/// <summary>containerd's settings fit kubelet, and name a sandbox image that the node has.</summary>
internal sealed class ContainerdSettingsPart : SettingPart
{
    public override string Key => "containerd-settings";

    public override Message Name => NodePartMessages.ContainerdSettings;

    public override IStep Correction => new RepairContainerd();

    public override bool ShowsAtNextStart => true;

    public override bool IsOn(ClusterSpec spec, ClusterMember node) => spec is { Adopted: null, Runtime: RuntimeKind.Containerd };

    public override string Test(ClusterSpec spec, ClusterMember node) => ContainerRuntimes.Of(spec).Health(spec);

    public override PartFault? Explain(string word, string details) =>
        (word, details) switch
        {
            ("containerd", "cri") => new(CauseMessages.CriDisabled),
            ("containerd", "cgroups") => new(CauseMessages.CgroupDriverDiffers),
            ("containerd", "plugins") => new(CauseMessages.PluginsElsewhere),
            ("pause", _) => new(CauseMessages.SandboxImageMissing(details)),
            _ => null,
        };

    public override Message Warning(IReadOnlyList<FailedPart> failed) =>
        RepairMessages.ContainerdFileReplaced(failed.Select(f => f.Node.NodeName).Distinct());
}
